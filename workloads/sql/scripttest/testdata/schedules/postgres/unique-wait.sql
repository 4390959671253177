-- A unique check waits for any update of the conflicting row. ON CONFLICT holds no key meanwhile,
-- and above read committed fails if that update commits.
create table t (id int primary key, u int unique, v int);
insert into t values (1, 1, 10);
A: begin;
A: update t set v = 11 where id = 1;
B: insert into t values (2, 1, 0);
C: begin isolation level repeatable read;
C: insert into t values (3, 1, 0) on conflict do nothing;
D: insert into t values (3, 3, 0);
A: commit;
C: rollback;
