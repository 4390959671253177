-- A partial unique index is not a key, and an advisory lock is the last condition tested.
create table p (id int primary key, u int, live boolean);
create unique index p_u on p (u) where live;
create table c (id int primary key, p int references p);
insert into p values (1, 1, true), (2, 2, true);
A: begin;
A: update p set u = 5 where id = 1;
B: insert into c values (1, 1);
A: select id from p where pg_try_advisory_xact_lock(id) and u = 2;
B: select pg_try_advisory_xact_lock(1);
A: commit;
