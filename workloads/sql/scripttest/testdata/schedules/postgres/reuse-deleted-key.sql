-- A key that was deleted since the snapshot can be inserted again. The transaction then sees
-- both rows, and cannot lock the old one.
create table t (id int primary key, u int unique, v int);
insert into t values (1, 1, 10), (2, 2, 20), (3, 3, 30);
A: begin isolation level repeatable read;
A: select * from t where id = 3;
B: delete from t where id = 1;
B: update t set u = 7 where id = 2;
B: update t set v = 31 where id = 3;
A: insert into t values (1, 2, 11);
A: select * from t order by id, v;
A: select * from t where id = 1 order by v;
A: select * from t where u = 2 order by id;
A: select * from t where u = 1;
A: update t set v = 12 where id = 1 and v = 11;
A: savepoint p;
A: update t set v = 13 where id = 1;
A: rollback to savepoint p;
A: rollback;
A: begin isolation level repeatable read;
A: select * from t where id = 2;
B: delete from t where id = 3;
A: insert into t values (3, 3, 32);
A: commit;
