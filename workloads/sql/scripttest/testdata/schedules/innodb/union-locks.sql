create table t (id int primary key, n int, s varchar(9));
create table u (id int primary key, n int);
insert into t values (1, 10, 'a'), (2, 20, 'b'), (3, null, null);
insert into u values (2, 20), (3, null), (4, 40);
B: begin;
B: update t set n = 0 where id = 1;
-- The locking clause belongs to the last arm.
A: select id from t union all select id from u order by 1 for update;
B: update u set n = 0 where id = 2;
B: commit;
B: begin;
B: update u set n = 1 where id = 2;
A: (select id from t order by id limit 1 for update) union all (select id from u order by id desc limit 1 for update);
-- MySQL stops at the limit; MariaDB reads every arm.
A: (select id from t for update) union all (select id from u for update) limit 2;
C: (select id from t where id = 3 lock in share mode) union (select id from u for update) limit 1;
B: commit;
B: begin;
B: update u set n = 2 where id = 2;
-- A derived table is read in full, unless a condition moves into its arms.
A: select * from ((select id from t for update) union all (select id from u for update)) x where id = 3;
A: select * from ((select id from t for update) union all (select id from u for update)) x limit 1;
B: commit;
B: begin;
B: update t set n = 3 where id = 3;
-- IN with a union does not use the index.
A: update t set n = 4 where id in (select 1 union select 2);
B: commit;
