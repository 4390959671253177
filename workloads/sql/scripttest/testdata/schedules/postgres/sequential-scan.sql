-- A sequential scan locks the whole table, so transactions on different rows conflict.
create table t (id int primary key, v int);
insert into t values (1, 0), (2, 0);
A: begin isolation level serializable;
B: begin isolation level serializable;
A: set local enable_indexscan = off;
B: set local enable_indexscan = off;
A: set local enable_bitmapscan = off;
B: set local enable_bitmapscan = off;
A: update t set v = 1 where id = 1;
B: update t set v = 1 where id = 2;
A: commit;
B: commit;
A: begin isolation level serializable;
B: begin isolation level serializable;
A: update t set v = 2 where id = 1;
B: update t set v = 2 where id = 2;
A: commit;
B: commit;
