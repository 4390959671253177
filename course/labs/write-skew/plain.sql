create table admins (name text primary key, active boolean not null);
insert into admins values ('ann', true), ('bob', true);

A: begin;
B: begin;
A: select count(*) from admins where active;
B: select count(*) from admins where active;
A: update admins set active = false where name = 'ann';
B: update admins set active = false where name = 'bob';
A: commit;
B: commit;
