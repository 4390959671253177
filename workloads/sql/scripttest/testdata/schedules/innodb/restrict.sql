-- A delete waits for the delete of the last child.
create table p (id int primary key, u int unique, n int);
create table c (id int primary key, p int, foreign key (p) references p (id));
insert into p values (1, 1, 0), (2, 2, 0), (3, 3, 0);
insert into c values (1, 1);
A: insert into c values (2, 7);
B: delete from p where id = 1;
A: begin;
A: delete from c where id = 1;
B: delete from p where id = 1;
A: commit;
