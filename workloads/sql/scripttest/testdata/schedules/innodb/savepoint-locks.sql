-- A rollback to a savepoint frees inserted keys and keeps other locks, unless no statement
-- came before the savepoint.
create table t (id int primary key, a int, b int, v int);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: set session transaction isolation level read committed;
A: begin;
A: savepoint first;
A: update t set v = 1 where id = 10;
A: rollback to savepoint first;
B: update t set v = 2 where id = 10;
A: update t set v = 1 where id = 20;
A: savepoint second;
A: insert into t values (25, 0, 0, 0);
A: update t set v = 1 where id = 30;
A: rollback to savepoint second;
B: insert into t values (25, 0, 0, 2);
B: update t set v = 2 where id = 30;
A: commit;
