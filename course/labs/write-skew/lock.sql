create table admins (name text primary key, active boolean not null);
insert into admins values ('ann', true), ('bob', true);

A: begin;
B: begin;
A: select name from admins where active order by name for update;
B: select name from admins where active order by name for update;
A: update admins set active = false where name = 'ann';
A: commit;
-- B's select returns only bob, so bob stays on duty.
B: rollback;
