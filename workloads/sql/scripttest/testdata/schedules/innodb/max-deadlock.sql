-- A waiting MAX has already locked the gap at the end of the index.
create table t (id int primary key, k varchar(9), v int, unique key (k));
insert into t values (10, 'ax', 0), (20, 'bx', 0), (30, 'cx', 0), (40, 'dx', 0), (50, 'ex', 0), (60, 'fx', 0), (70, 'gx', 0), (80, 'hx', 0), (90, 'ix', 0), (100, 'jx', 0), (110, 'kx', 0), (120, 'lx', 0);
A: begin;
B: begin;
A: select max(id) from t for update;
B: select max(id) from t for update;
A: insert into t values (121, 'y', 0), (122, 'z', 0);
A: commit;
B: commit;
