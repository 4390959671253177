-- Each holder of a shared row lock is a separate wait, but a table lock is one wait for all holders.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
C: set lock_timeout = 900;
D: set lock_timeout = 900;
A: begin;
B: begin;
D: begin;
A: select n from t where id = 1 for share;
B: select n from t where id = 1 for share;
C: update t set n = n + 1 where id = 1;
D: lock t;
Z: select pg_sleep(0.6);
Z: select 1;
A: commit;
Z: select pg_sleep(0.6);
Z: select 1;
B: commit;
D: rollback;
