-- Each row has its own lock_timeout.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
C: set lock_timeout = 900;
A: begin;
B: begin;
A: update t set n = n + 1 where id = 1;
B: update t set n = n + 1 where id = 2;
C: update t set n = n + 1;
Z: select pg_sleep(0.6);
Z: select 1;
A: commit;
Z: select pg_sleep(0.6);
Z: select 1;
B: commit;
C: select sum(n) from t;
