-- The snapshot check covers only clustered records. A search of a secondary index misses
-- a row that has moved, without error 1020. An update that changes nothing leaves no version.
create table t (id int primary key, a int, b int, v int);
create index t_a on t (a);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
A: select id from t where a = 20;
B: update t set a = 45 where id = 20;
B: update t set v = 0 where id = 10;
A: update t set v = 1 where a = 20;
A: update t set v = 1 where id = 10;
A: select id from t where a = 20;
A: commit;
