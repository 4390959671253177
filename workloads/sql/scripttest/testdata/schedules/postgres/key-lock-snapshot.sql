-- After it has waited for a table, a check above read committed still misses a new parent.
create table p (id int primary key, code int unique);
create table c (id int primary key, code int references p (code) deferrable initially deferred);
insert into p values (1, 1), (2, 2);
A: begin isolation level repeatable read;
A: insert into c values (1, 3);
B: begin;
B: lock table p in exclusive mode;
A: commit;
B: insert into p values (3, 3);
B: commit;
-- A changed unique key is checked like a deleted one.
B: begin;
B: insert into c values (2, 2);
B: set constraints all immediate;
B: lock table c in exclusive mode;
A: begin;
A: update p set code = 4 where id = 1;
A: commit;
B: commit;
-- A unique check locks no other table, but the update of an upsert does.
B: begin;
B: lock table c in access exclusive mode;
A: insert into p values (5, 2);
A: insert into p values (5, 2) on conflict (code) do nothing;
A: insert into p values (2, 6) on conflict (id) do update set code = 6;
B: delete from c;
B: commit;
