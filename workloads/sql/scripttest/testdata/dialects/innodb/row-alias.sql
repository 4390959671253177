-- Row aliases, which MariaDB lacks.
create table hits (id int primary key, n int);
insert into hits values (1, 1);
A: insert into hits values (1, 5) as new on duplicate key update n = hits.n + new.n;
A: insert into hits (id, n) values (1, 10) as new (i, m) on duplicate key update n = n + m + new.i;
A: insert into hits set id = 1, n = 100 as v on duplicate key update n = v.n - hits.n;
