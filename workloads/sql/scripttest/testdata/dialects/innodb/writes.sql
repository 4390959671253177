-- Upserts, and writes with a limit.
create table hits (id int primary key, page varchar(10) unique, n int not null default 0);
insert into hits values (1, 'a', 1), (2, 'b', 2);
replace into hits values (2, 'b', 3);
insert ignore into hits values (2, 'z', 9), (3, 'c', 3);
insert into hits values (3, 'c', 1) on duplicate key update n = n + values(n);
A: insert into hits values (1, 'x', 5) on duplicate key update n = n + 1;
A: insert into hits values (9, 'b', 5), (4, 'd', 4) on duplicate key update hits.n = hits.n + values(n), page = concat(values(page), n);
A: insert ignore into hits values (1, 'y', 1), (5, 'e', 5);
A: select * from hits order by id;
A: replace hits set id = 1, page = 'c';
A: update hits set n = 100 order by n desc, id limit 2;
A: delete from hits where n < 100 order by id desc limit 1;
A: update hits force index (page) set n = n + 1 where page >= 'c' and id > 0 limit 1;
A: select max(id) from hits for update;
