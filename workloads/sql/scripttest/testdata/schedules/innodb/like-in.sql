-- A LIKE prefix and IN with a subquery use an index.
create table t (id int primary key, k varchar(9), v int, unique key (k));
insert into t values (10, 'ax', 0), (20, 'bx', 0), (30, 'cx', 0), (40, 'dx', 0), (50, 'ex', 0), (60, 'fx', 0), (70, 'gx', 0), (80, 'hx', 0), (90, 'ix', 0), (100, 'jx', 0), (110, 'kx', 0), (120, 'lx', 0);
create table o (id int primary key, t int);
insert into o values (1, 20), (2, 30);
A: begin;
A: select * from t where k like 'B%' for update;
A: select id from t where id in (select t from o where id = 2) for update;
B: update t set v = 1 where id = 90;
B: update t set v = 1 where id = 30;
A: commit;
