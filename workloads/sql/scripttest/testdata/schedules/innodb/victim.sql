-- The victim of a deadlock is the transaction that has changed fewer rows.
create table t (id int primary key, a int, b int, v int);
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0);
A: begin;
B: begin;
A: update t set v = 1 where id = 10;
B: update t set v = 2 where id in (20, 30, 40);
A: update t set v = 1 where id = 20;
B: update t set v = 2 where id = 10;
A: commit;
B: commit;
