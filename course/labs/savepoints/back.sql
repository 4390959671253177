create table t (n int primary key);

A: begin;
A: insert into t values (1);
A: savepoint one;
A: insert into t values (2);
A: savepoint two;
A: insert into t values (3);
A: rollback to one;
A: insert into t values (4);
A: rollback to one;
A: commit;
