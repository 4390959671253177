-- Referential actions wait for writers of the children.
create table p (id int primary key, u int unique, n int);
create table c (id int primary key, p int, foreign key (p) references p (id) on update cascade on delete set null);
insert into p values (1, 1, 0), (2, 2, 0), (3, 3, 0);
insert into c values (1, 1);
A: begin;
A: insert into c values (2, 2);
B: update p set id = 9 where id = 2;
A: commit;
A: begin;
A: update c set p = 3 where id = 1;
B: delete from p where id = 1;
A: commit;
B: select * from c order by id;
B: delete from p where id = 9;
