-- FOR KEY SHARE returns the snapshot's version of a row that was updated meanwhile. An update under
-- FOR UPDATE counts as a change of the key.
create table t (id int primary key, v int);
insert into t values (1, 10), (2, 20);
A: begin;
A: select * from t where id = 1 for update;
B: select * from t order by id for key share;
C: update t set v = 21 where id = 2;
D: begin isolation level repeatable read;
D: select * from t where id = 2;
A: update t set v = 11 where id = 1;
A: commit;
D: select * from t where id = 1 for key share;
D: rollback;
