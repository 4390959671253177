-- A doomed transaction fails when it next examines a row, and keeps its savepoints. A duplicate key
-- gives 40001 if the insert conflicts with a page lock.
create table t (id int primary key, v int);
insert into t values (1, 0), (2, 0);
A: begin isolation level serializable;
B: begin isolation level serializable;
A: select * from t where id = 1;
B: select * from t where id = 2;
A: update t set v = 1 where id = 2;
B: update t set v = 1 where id = 1;
A: commit;
B: select * from t where id = 9;
B: savepoint p;
B: select * from t where id = 2;
B: rollback to savepoint p;
B: commit;
A: begin isolation level serializable;
B: begin isolation level serializable;
B: select * from t where id = 2;
A: update t set v = 2 where id = 2;
A: commit;
B: insert into t values (1, 0);
B: rollback;
