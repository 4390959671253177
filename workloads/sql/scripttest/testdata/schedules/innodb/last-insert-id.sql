create table t (id int primary key auto_increment, n int, flag tinyint(1), at datetime, d date);
insert into t values (1, null, 1, '2024-01-31 10:00:00', '2024-02-29'), (2, 5, 0, null, null);
A: insert into t (n) values (7), (8);
A: select last_insert_id();
B: select last_insert_id();
