-- MariaDB scans a small table if the index selects most of it, and so locks every row.
create table t (id int primary key, a int, b int, v int);
create index t_a on t (a);
insert into t values (1, 1, 0, 0), (2, 1, 0, 0), (3, 1, 0, 0), (4, 1, 0, 0), (5, 9, 0, 0);
A: begin;
A: update t set v = 1 where a = 1;
B: update t set v = 2 where id = 5;
A: commit;
