-- A duplicate check waits only for writers and keeps no lock.
create table p (id int primary key, u int unique, n int);
create table c (id int primary key, p int, foreign key (p) references p (id));
insert into p values (1, 1, 0), (2, 2, 0), (3, 3, 0);
insert into c values (1, 1);
A: begin;
A: insert into c values (2, 2);
B: insert into p values (2, 7, 0);
B: insert into p values (2, 2, 0) on conflict (u) do update set n = 4;
A: insert into c values (3, 3);
B: begin;
B: insert into c values (3, 3) on conflict do nothing;
A: commit;
A: delete from c where id = 3;
B: commit;
