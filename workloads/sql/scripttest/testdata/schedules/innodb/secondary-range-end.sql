-- A SELECT locks the index entry after its range. An UPDATE locks that row too.
create table t (id int primary key, a int, b int, v int);
create index t_a on t (a);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
A: select * from t where a >= 10 and a < 15 for update;
B: update t set v = 1 where id = 20;
A: update t set v = 2 where a >= 30 and a < 35;
B: update t set v = 1 where id = 40;
A: commit;
