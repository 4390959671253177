-- A shared lock is upgraded while a writer waits: a deadlock in MariaDB, but not in MySQL.
create table t (id int primary key, a int, b int, v int);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
B: begin;
A: select v from t where id = 10 lock in share mode;
B: update t set v = 1 where id = 10;
A: update t set v = 2 where id = 10;
A: commit;
B: commit;
