-- A's only check precedes the cycle, so B is the victim despite its longer timeout.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
A: set deadlock_timeout = 100;
A: begin;
B: begin;
A: update t set n = n + 1 where id = 1;
B: update t set n = n + 1 where id = 2;
A: update t set n = n + 1 where id = 2;
Z: select pg_sleep(0.4);
Z: select 1;
B: update t set n = n + 1 where id = 1;
B: rollback;
A: commit;
