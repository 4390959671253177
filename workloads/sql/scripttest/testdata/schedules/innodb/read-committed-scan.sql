-- At read committed a DELETE waits for a locked row and tests its new version. An UPDATE
-- tests the committed version first, unless innodb_snapshot_isolation is on. Other rows are unlocked.
create table t (id int primary key, a int, b int, v int);
insert into t values (1, 1, 1, 0), (2, 2, 2, 0), (3, 3, 3, 0);
A: set session transaction isolation level read committed;
B: set session transaction isolation level read committed;
C: set session transaction isolation level read committed;
A: begin;
A: update t set v = 1 where a = 2;
C: update t set b = 0 where id = 1;
C: update t set b = 0 where v = 1;
B: delete from t where v = 1;
A: commit;
