-- A shared read of indexed columns does not lock the row.
create table t (id int primary key, a int, b int, v int);
create index t_a on t (a);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
A: select id from t where a = 20 lock in share mode;
B: update t set v = 1 where id = 20;
A: select v from t where a = 30 lock in share mode;
B: update t set v = 1 where id = 30;
A: commit;
