-- Two holders that both upgrade deadlock without waiting for deadlock_timeout.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
A: begin;
B: begin;
A: select pg_advisory_xact_lock_shared(1);
B: select pg_advisory_xact_lock_shared(1);
A: select pg_advisory_xact_lock(1);
B: select pg_advisory_xact_lock(1);
B: commit;
A: commit;
