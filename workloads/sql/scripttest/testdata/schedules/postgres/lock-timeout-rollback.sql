-- C gets the tuple lock and starts a new wait. D's wait for the tuple lock continues, and times out.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
C: set lock_timeout = 900;
D: set lock_timeout = 900;
A: begin;
B: begin;
A: update t set n = n + 1 where id = 1;
B: update t set n = n + 1 where id = 1;
C: update t set n = n + 1 where id = 1;
D: update t set n = n + 1 where id = 1;
Z: select pg_sleep(0.6);
Z: select 1;
A: rollback;
Z: select pg_sleep(0.6);
Z: select 1;
B: commit;
