-- The third row read from a heap page promotes the predicate lock to the page.
create table t (id int primary key, v int);
insert into t values (1, 0), (2, 0), (3, 0), (4, 0), (5, 0);
A: begin isolation level serializable;
B: begin isolation level serializable;
A: select * from t where id in (1, 2) order by id;
B: select * from t where id = 5;
B: update t set v = 1 where id = 4;
A: update t set v = 1 where id = 5;
A: commit;
B: commit;
A: begin isolation level serializable;
B: begin isolation level serializable;
A: select * from t where id in (1, 2, 3) order by id;
B: select * from t where id = 5;
B: update t set v = 2 where id = 4;
A: update t set v = 2 where id = 5;
A: commit;
B: commit;
