create table t (id int primary key, v int not null);

A: insert into t values (1, 1);
A: begin;
A: select v from t where id = 1;
B: update t set v = v + 1 where id = 1;
B: update t set v = v + 1 where id = 1;
B: update t set v = v + 1 where id = 1;
B: update t set v = v + 1 where id = 1;
A: select v from t where id = 1;
A: commit;
