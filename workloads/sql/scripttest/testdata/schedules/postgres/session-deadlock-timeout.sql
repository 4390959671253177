-- B's check comes first, although A has waited longer.
create table box (id int primary key, n int);
insert into box values (1,0),(2,0);
A: begin;
B: begin;
A: set deadlock_timeout = '20s';
A: update box set n = 1 where id = 1;
B: update box set n = 1 where id = 2;
A: update box set n = 1 where id = 2;
B: update box set n = 1 where id = 1;
A: commit;
B: commit;
