-- InnoDB finds a duplicate primary key before a missing parent. MySQL 9.6 looks for the parent first.
create table p (id int primary key);
create table c (id int primary key, p int, foreign key (p) references p (id));
insert into p values (1);
insert into c values (1, 1);
A: insert into c values (1, 2);
