-- A duplicate check on a unique index waits with a next-key lock, which blocks the gap.
create table t (id int primary key, a int, b int, v int);
create unique index t_b on t (b);
insert into t values (100, 100, 100, 0), (900, 900, 900, 0);
A: begin;
B: begin;
A: insert into t values (3, 0, 500, 0);
B: insert into t values (4, 0, 500, 0);
A: insert into t values (5, 0, 400, 0);
A: commit;
B: commit;
