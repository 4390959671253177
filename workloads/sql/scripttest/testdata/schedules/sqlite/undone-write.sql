-- In WAL mode, committing an undone write makes other snapshots stale. A duplicate key, a missing
-- parent and an update that changes nothing modify no page.
pragma journal_mode = wal;
create table t (id int primary key, u int unique, v int);
create table c (id int primary key, t int references t (id));
insert into t values (1, 1, 10);
A: begin;
A: select * from t;
B: begin;
B: insert into t values (2, 1, 20);
B: insert into c values (1, 9);
B: update t set v = 10 where id = 1;
B: commit;
A: update t set v = 11 where id = 1;
A: commit;
A: begin;
A: select * from t;
B: begin;
B: savepoint p;
B: update t set v = 12 where id = 1;
B: rollback to savepoint p;
B: commit;
A: update t set v = 13 where id = 1;
A: rollback;
