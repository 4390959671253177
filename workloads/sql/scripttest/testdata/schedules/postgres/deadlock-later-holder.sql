-- C waits for one holder at a time. The cycle through B exists only once A has ended, so C finds it.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
B: set deadlock_timeout = 100;
C: set deadlock_timeout = 200;
A: begin;
B: begin;
C: begin;
A: select n from t where id = 1 for share;
B: select n from t where id = 1 for share;
C: update t set n = n + 1 where id = 2;
C: update t set n = n + 1 where id = 1;
B: update t set n = n + 1 where id = 2;
Z: select pg_sleep(0.6);
Z: select 1;
A: commit;
C: rollback;
B: commit;
