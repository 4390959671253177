-- MariaDB locks the row after a range of the primary key. MySQL locks only the gap before it.
create table t (id int primary key, a int, b int, v int);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
A: select id from t where id >= 20 and id < 30 for update;
B: insert into t values (15, 0, 0, 0);
C: update t set v = 1 where id = 30;
B: insert into t values (25, 0, 0, 0);
A: commit;
