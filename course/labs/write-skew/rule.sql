create table admins (name text primary key, active boolean not null);
create table rules (name text primary key, admins int not null check (admins >= 1));
insert into admins values ('ann', true), ('bob', true);
insert into rules values ('on duty', 2);

A: begin;
B: begin;
A: update rules set admins = admins - 1 where name = 'on duty';
B: update rules set admins = admins - 1 where name = 'on duty';
A: update admins set active = false where name = 'ann';
A: commit;
B: update admins set active = false where name = 'bob';
B: commit;
