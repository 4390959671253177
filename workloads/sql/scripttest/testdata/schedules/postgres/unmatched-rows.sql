-- A row that fails the condition is not locked, even if a unique key names it. Assigning a key its
-- current value takes only FOR NO KEY UPDATE, and a check fails before the wait for the row.
create table t (id int primary key, u int unique, v int check (v >= 0));
insert into t values (1, 1, 10), (2, 2, 20);
A: begin;
A: update t set v = 11 where id = 1;
A: select * from t where id = 2 for key share;
B: update t set v = 12 where id = 1 and v = 99;
B: select * from t where u = 1 and v = 99 for update;
B: update t set u = 2 where id = 2;
B: update t set v = v - 11 where id = 1;
B: update t set v = v - 1 where id = 1 and v > 0;
A: commit;
