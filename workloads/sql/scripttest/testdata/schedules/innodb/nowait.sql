-- NOWAIT has another error code in MySQL.
create table t (id int primary key, a int, b int, v int);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
A: update t set v = 1 where id = 10;
B: select v from t where id = 10 for update nowait;
A: commit;
