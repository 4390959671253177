-- Serializable locks index pages: inserts of other keys conflict, and so do updates that are not
-- heap-only.
create table t (id int primary key, a int, v int);
create index t_a on t (a);
insert into t values (1, 1, 10), (2, 2, 20), (3, 3, 30), (4, 4, 40);
A: begin isolation level serializable;
B: begin isolation level serializable;
A: select * from t where id = 1;
B: select * from t where id = 2;
A: insert into t values (7, 7, 70);
B: insert into t values (8, 8, 80);
A: commit;
B: commit;
A: begin isolation level serializable;
B: begin isolation level serializable;
B: select * from t where id = 2;
A: update t set v = 31 where id = 3;
B: update t set v = 41 where id = 4;
A: commit;
B: commit;
A: begin isolation level serializable;
B: begin isolation level serializable;
B: select * from t where id = 2;
A: update t set a = 5 where id = 3;
B: update t set a = 6 where id = 4;
A: commit;
B: commit;
