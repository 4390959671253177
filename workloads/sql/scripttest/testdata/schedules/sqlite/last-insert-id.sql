create table t (id integer primary key, n int, flag boolean, at text);
insert into t values (1, null, 1, '2024-01-31 10:00:00'), (2, 5, 0, null);
A: insert into t (n) values (7), (8);
A: select last_insert_rowid();
A: insert into t (id) values (20);
A: select last_insert_rowid();
B: select last_insert_rowid();
