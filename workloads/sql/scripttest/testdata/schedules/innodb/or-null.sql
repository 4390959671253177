-- Equalities joined by OR, and IS NULL, use an index and lock only their rows.
create table t (id int primary key, a int, v int, key (a));
insert into t values (10, 10, 0), (20, 20, 0), (30, 30, 0), (40, null, 0), (50, 50, 0), (60, 60, 0);
A: begin;
A: update t set v = 1 where id = 10 or id = 30;
A: update t set v = 1 where a is null;
B: update t set v = 2 where id = 20;
B: update t set v = 2 where id = 40;
A: commit;
