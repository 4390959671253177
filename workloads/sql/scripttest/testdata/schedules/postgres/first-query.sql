-- Any first query takes the snapshot, and a rollback undoes SET.
create table t (id int primary key, n int);
insert into t values (1, 0);
A: begin isolation level repeatable read;
A: select 1;
B: update t set n = 1;
A: select n from t;
A: set default_transaction_isolation = 'repeatable read';
A: rollback;
A: begin;
A: select n from t;
B: update t set n = 2;
A: select n from t;
A: commit;
