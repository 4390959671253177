create table t (n int primary key);

A: begin;
A: insert into t values (1);
A: savepoint one;
A: insert into t values (2);
A: release one;
-- This fails: the savepoint no longer exists.
A: rollback to one;
A: rollback;
