-- A check that needs no query still waits for the other table, but does not keep its lock.
create table p (id int primary key);
create table c (id int primary key, p int references p deferrable initially deferred, q int references p);
create table other (id int primary key);
create table d (id int primary key, other int references other deferrable initially deferred);
insert into p values (1);
insert into other values (1);
insert into c values (1, 1, 1);
-- A null key is checked after an insert, but not after an update.
B: begin;
B: lock table p in exclusive mode;
A: begin;
A: update c set q = null where id = 1;
A: insert into c values (2, null, null);
B: commit;
B: begin;
B: lock table p in exclusive mode nowait;
A: commit;
B: commit;
-- The removed parent has been replaced.
A: begin;
A: delete from other where id = 1;
A: insert into other values (1);
B: begin;
B: lock table d in exclusive mode;
A: set constraints all immediate;
B: commit;
B: begin;
B: lock table d in exclusive mode nowait;
B: commit;
A: commit;
