-- A statement that has waited for a deleted row keeps no lock on its key.
create table t (id int primary key, v int);
insert into t values (1, 10);
A: begin;
A: delete from t where id = 1;
B: begin;
B: update t set v = 11 where id = 1;
A: commit;
C: insert into t values (1, 12);
B: commit;
