-- The subquery of a DELETE takes shared locks even at read committed.
create table t (id int primary key, k varchar(9), v int, unique key (k));
insert into t values (10, 'ax', 0), (20, 'bx', 0), (30, 'cx', 0), (40, 'dx', 0), (50, 'ex', 0), (60, 'fx', 0), (70, 'gx', 0), (80, 'hx', 0), (90, 'ix', 0), (100, 'jx', 0), (110, 'kx', 0), (120, 'lx', 0);
create table o (id int primary key, t int);
insert into o values (1, 20), (2, 30);
A: set session transaction isolation level read committed;
A: begin;
A: delete from o where id = 1 and exists (select 1 from t where t.id = o.t);
B: update t set v = 1 where id = 20;
A: commit;
