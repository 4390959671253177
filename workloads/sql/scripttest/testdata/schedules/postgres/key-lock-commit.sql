-- A deferred check takes its table lock at the commit: the parent's for a new child, and the child's for a removed parent.
create table p (id int primary key);
create table c (id int primary key, p int references p deferrable initially deferred);
insert into p values (1), (2), (3);
A: begin;
A: insert into c values (1, 40);
B: begin;
B: lock table p in exclusive mode;
A: commit;
B: insert into p values (40);
B: commit;
A: begin;
A: delete from p where id = 40;
B: begin;
B: lock table c in exclusive mode;
A: commit;
B: delete from c where id = 1;
B: commit;
-- SHARE does not conflict with a check, and a child that is gone needs none.
A: begin;
A: insert into c values (2, 1);
B: begin;
B: lock table p in share mode;
A: commit;
A: begin;
A: insert into c values (3, 1);
A: delete from c where id = 3;
B: lock table p in exclusive mode;
A: commit;
-- Outside a transaction block, the statement itself waits.
A: insert into c values (4, 41);
B: commit;
-- The commit can time out, or close a deadlock.
A: begin;
A: set local lock_timeout = '100ms';
A: insert into c values (5, 2);
B: begin;
B: lock table p in exclusive mode;
A: commit;
A: select count(*) from c;
B: rollback;
A: begin;
A: insert into c values (6, 2);
B: begin;
B: set local deadlock_timeout = '3s';
B: lock table p in exclusive mode;
B: lock table c in share mode;
A: commit;
B: commit;
