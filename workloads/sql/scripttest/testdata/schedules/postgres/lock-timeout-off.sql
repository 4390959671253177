-- SET overrides the server's lock_timeout, with a longer value and with 0.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
B: set lock_timeout = 0;
C: set lock_timeout = 2000;
A: begin;
A: update t set n = 1;
B: update t set n = n + 1 where id = 1;
C: update t set n = n + 1 where id = 2;
D: update t set n = n + 1 where id = 2;
Z: select pg_sleep(0.6);
Z: select 1;
A: commit;
