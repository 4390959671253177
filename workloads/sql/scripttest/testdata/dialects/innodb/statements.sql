-- Statements that only MySQL has.
create table hits (id int primary key, n int);
insert into hits values (1, 1);
A: insert into hits values (1, 1) on duplicate key update n = n + 1;
A: insert ignore into hits values (1, 1);
A: update hits set n = 0 order by id limit 1;
A: select max(id) from hits for update;
