-- Each connection ignores foreign keys until it turns them on, which it cannot do inside a transaction.
create table p (id int primary key);
create table c (id int primary key, p int references p on delete cascade);
insert into p values (1), (2), (3);
insert into c values (1, 1), (2, 2), (3, 3), (9, 9);
A: insert into c values (4, 4);
A: delete from p where id = 1;
A: begin;
A: pragma foreign_keys = on;
A: insert into c values (5, 5);
A: commit;
B: pragma foreign_keys = on;
B: insert into c values (6, 6);
B: delete from p where id = 2;
A: insert into c values (7, 7);
B: pragma foreign_keys = off;
B: delete from p where id = 3;
A: select id from c order by id;
A: delete from c;
