-- At repeatable read, a write overwrites a row that has changed since the snapshot, unless innodb_snapshot_isolation is on.
create table t (id int primary key, v int);
insert into t values (1, 100);
A: begin;
B: begin;
A: select v from t where id = 1;
B: select v from t where id = 1;
A: update t set v = 90 where id = 1;
B: update t set v = 80 where id = 1;
A: commit;
B: commit;
