-- A session's level applies from its next transaction.
create table t (id int primary key, n int);
insert into t values (1, 0);
A: begin;
A: set session transaction_isolation = 'READ-COMMITTED';
A: select n from t;
B: update t set n = 1;
A: select n from t;
A: commit;
A: begin;
A: select n from t;
B: update t set n = 2;
A: select n from t;
A: commit;
