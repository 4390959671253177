-- The reordered waiter is not granted its lock at once: E still blocks B, which is now ahead of C.
create table t (id int primary key, n int);
insert into t values (1, 0), (2, 0);
A: begin;
B: begin;
C: begin;
E: begin;
A: lock t in access share mode;
E: lock t in row exclusive mode;
B: select pg_advisory_xact_lock(1);
C: lock t;
B: lock t in share mode;
A: select pg_advisory_xact_lock(1);
Z: select pg_sleep(1.4);
Z: select 1;
E: commit;
B: commit;
A: commit;
C: commit;
