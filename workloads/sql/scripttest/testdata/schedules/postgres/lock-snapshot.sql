-- LOCK TABLE precedes the snapshot. An advisory lock does not, nor does a query's own table lock,
-- except at read committed.
create table t (id int primary key, n int);
insert into t values (1, 0);
A: begin;
A: update t set n = 1;
B: begin isolation level serializable;
B: lock table t in share row exclusive mode;
A: commit;
B: update t set n = n + 1 returning n;
B: commit;
A: begin;
A: select pg_advisory_xact_lock(1);
B: begin isolation level repeatable read;
B: select pg_advisory_xact_lock(1);
A: update t set n = 3;
A: commit;
B: select n from t;
B: commit;
A: begin;
A: lock t;
B: begin isolation level repeatable read;
B: select n from t;
C: select n from t;
A: update t set n = 4;
A: commit;
B: commit;
