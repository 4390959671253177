-- Rows outside the snapshot are not locked, but still count as children.
create table p (id int primary key, u int unique, n int);
create table c (id int primary key, p int, foreign key (p) references p (id) on delete cascade);
insert into p values (1, 1, 0), (2, 2, 0), (3, 3, 0);
insert into c values (1, 1);
B: begin isolation level repeatable read;
B: select count(*) from p;
A: begin;
A: insert into p values (4, 4, 0);
C: insert into c values (4, 4);
C: update p set n = 1 where id = 4;
A: insert into c values (2, 2);
A: commit;
B: delete from p where id = 4;
B: delete from p where id = 2;
B: commit;
