-- ORDER BY … DESC reads an index backwards, and MIN and MAX read only one end.
create table t (id int primary key, k varchar(9), v int, unique key (k));
insert into t values (10, 'ax', 0), (20, 'bx', 0), (30, 'cx', 0), (40, 'dx', 0), (50, 'ex', 0), (60, 'fx', 0), (70, 'gx', 0), (80, 'hx', 0), (90, 'ix', 0), (100, 'jx', 0), (110, 'kx', 0), (120, 'lx', 0);
A: begin;
A: select id from t where id < 55 order by id desc limit 2 for update;
A: select min(id) from t for update;
B: update t set v = 1 where id = 30;
B: update t set v = 1 where id = 70;
A: select max(id) from t for update;
B: update t set v = 1 where id = 110;
B: insert into t values (200, 'zz', 0);
A: commit;
