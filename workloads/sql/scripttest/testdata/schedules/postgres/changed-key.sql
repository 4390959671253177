-- After a wait, read committed follows a row whose primary key has changed.
create table t (id int primary key, a int, v int);
insert into t values (1, 1, 10), (2, 2, 20);
A: begin;
A: update t set id = 5 where id = 1;
A: update t set id = 6, v = 11 where id = 5;
A: update t set id = 1 where id = 2;
B: update t set v = v + 100 where a = 1;
A: commit;
