-- A sequential scan, and equal index entries, lock rows in heap order, one at a time.
create table t (id int primary key, a int, v int);
create index t_a on t (a);
insert into t values (3, 1, 0), (2, 1, 0), (1, 1, 0);
A: begin;
A: select id from t where id = 2 for update;
B: update t set v = 1 where a = 1;
C: select id from t order by id for update skip locked;
A: commit;
A: update t set v = 2 where id = 3;
A: begin;
A: select id from t where id = 1 for update;
B: update t set v = 3;
C: select id from t order by id for update skip locked;
A: commit;
