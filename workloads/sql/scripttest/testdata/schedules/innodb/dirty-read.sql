-- Read uncommitted sees uncommitted updates, inserts and deletes, also through an index.
create table t (id int primary key, a int, b int, v int);
create index t_a on t (a);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
B: set session transaction isolation level read uncommitted;
A: begin;
A: update t set a = 11 where id = 10;
A: delete from t where id = 20;
A: insert into t values (25, 25, 25, 0);
B: select id, a from t order by id;
B: select id from t where a = 11;
A: rollback;
B: select id, a from t order by id;
