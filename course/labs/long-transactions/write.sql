create table t (id int primary key, v int not null);

A: insert into t values (1, 1);
A: begin;
A: update t set v = 2 where id = 1;
B: select v from t where id = 1;
C: update t set v = v + 1 where id = 1;
A: commit;
