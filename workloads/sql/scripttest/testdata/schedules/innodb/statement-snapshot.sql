-- In MariaDB, a subquery takes a snapshot at read committed too, so the update gets error 1020.
create table t (id int, a int, b int, v int, primary key (a, id));
insert into t values (1, 3, 3, 10);
insert into t values (2, 6, 1, 20);
A: set session transaction isolation level read committed;
B: begin;
B: insert into t select 2, 3, coalesce(max(a), 0) + 1, 106 from t;
A: update t set v = 101 where id = (select m from (select max(b) as m from t where a = 5) x);
B: commit;
