-- In MySQL, the undone insert of a failed statement leaves a gap lock.
create table t (id int primary key, a int, b int, v int, key (a), unique key (b));
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0), (200, 200, 200, 0);
A: begin;
A: insert into t values (15, 15, 200, 0);
B: insert into t values (16, 16, 16, 0);
A: commit;
