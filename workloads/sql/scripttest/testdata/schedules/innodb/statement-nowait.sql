-- In MariaDB, NOWAIT in a subquery applies to the whole statement.
create table t (id int primary key, a int, b int, v int);
insert into t values (2, 3, 6, 20);
B: begin;
B: update t set v = v + 1000 where id = 2;
C: delete from t where id = (select id from (select id from t where id in (4, 5) order by id limit 1 for update nowait) x);
B: rollback;
