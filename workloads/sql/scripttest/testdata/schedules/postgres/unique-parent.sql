-- Only a change of the referenced key conflicts with a check.
create table p (id int primary key, u int unique, n int);
create table c (id int primary key, p int, foreign key (p) references p (u));
insert into p values (1, 1, 0), (2, 2, 0), (3, 3, 0);
insert into c values (1, 1);
A: begin;
A: insert into c values (2, 2);
B: update p set u = 2, n = 1 where id = 2;
A: update p set n = n + 1 where id = 2;
B: update p set u = 9 where id = 2;
A: commit;
A: begin;
A: update p set u = 8 where id = 3;
B: insert into c values (3, 3);
C: begin isolation level repeatable read;
C: insert into c values (4, 3);
A: commit;
C: commit;
