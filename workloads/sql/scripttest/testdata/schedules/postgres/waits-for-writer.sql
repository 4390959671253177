-- A unique check and a repeatable read update wait only for the writer, not for the next holder.
create table t (id int primary key, v int);
insert into t values (1, 10);
A: begin;
A: update t set v = 11 where id = 1;
B: begin;
B: select * from t where id = 1 for update;
C: insert into t values (1, 0);
D: begin isolation level repeatable read;
D: update t set v = 12 where id = 1;
A: commit;
D: rollback;
B: commit;
