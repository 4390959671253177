-- A pragma in the setup also holds for the statements that follow it in a single session.
pragma foreign_keys = on;
create table p (id int primary key);
create table c (id int primary key, p int references p on delete cascade);
insert into p values (1), (2);
insert into c values (1, 1), (2, 2);
delete from p where id = 1;
insert into c values (3, 3);
