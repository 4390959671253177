-- A statement reserves a value for each row, and reuses that of a row that it skips.
create table o (id int primary key, t int);
insert into o values (1, 20), (2, 30);
create table u (id int auto_increment primary key, k int, unique key (k));
A: insert into u (k) values (1);
A: insert ignore into u (k) values (1), (2);
A: insert into u values (10, 3), (null, 4);
A: insert into u (k) select t from o;
A: insert into u (k) values (5);
A: update u set id = 40 where k = 5;
A: insert into u (k) values (6);
