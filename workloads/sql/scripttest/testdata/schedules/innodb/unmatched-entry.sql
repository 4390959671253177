-- At read committed, only MySQL unlocks a row that was found by a secondary index and fails the condition.
create table t (id int primary key, a int, b int, v int, key (a), unique key (b));
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0), (200, 200, 200, 0);
A: set session transaction isolation level read committed;
A: begin;
A: update t set v = 5 where a = 20 and v = 9;
B: update t set v = 2 where id = 20;
A: commit;
