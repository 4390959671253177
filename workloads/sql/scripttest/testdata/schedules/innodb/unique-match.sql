-- MariaDB locks the gap before a match in a unique secondary index; MySQL does not.
create table t (id int primary key, a int, b int, v int, key (a), unique key (b));
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0), (200, 200, 200, 0);
A: begin;
A: select id from t where b = 20 for update;
B: insert into t values (15, 15, 15, 0);
A: commit;
