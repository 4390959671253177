create table t (n int primary key);

A: begin;
A: insert into t values (1);
A: savepoint one;
A: insert into t values (1);
A: select count(*) from t;
A: rollback to one;
A: insert into t values (2);
A: commit;
