-- SET CONSTRAINTS … IMMEDIATE runs the deferred checks, with their table locks.
create table p (id int primary key);
create table c (id int primary key, p int references p deferrable, q int constraint late references p deferrable initially deferred, r int references p);
insert into p values (1);
A: begin;
A: set constraints all deferred;
A: insert into c values (1, 2, 2, 1);
A: insert into p values (2);
A: commit;
-- The mode has ended with the transaction, and never applies to a key that is not deferrable.
A: set constraints all deferred;
A: insert into c values (2, 3, 1, 1);
A: begin;
A: set constraints all deferred;
A: insert into c values (2, 1, 1, 3);
A: rollback;
-- A rollback to a savepoint restores the mode and the pending checks.
A: begin;
A: set constraints c_p_fkey deferred;
A: insert into c values (2, 3, 1, 1);
A: set constraints late immediate;
A: savepoint s;
A: insert into p values (3);
A: set constraints all immediate;
A: rollback to s;
A: insert into c values (3, 4, 1, 1);
A: delete from c where id = 3;
A: commit;
A: begin;
A: update c set q = 5 where id = 1;
B: begin;
B: lock table p in exclusive mode;
A: set constraints late immediate;
B: insert into p values (5);
B: commit;
B: begin;
B: lock table p in exclusive mode nowait;
B: rollback;
A: update c set q = 6 where id = 1;
A: rollback;
-- The statement takes no snapshot.
A: begin isolation level repeatable read;
A: set constraints all deferred;
B: insert into p values (7);
A: select count(*) from p;
A: commit;
