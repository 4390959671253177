create table t (id int primary key, v int not null);
insert into t values (1, 1);

A: begin;
B: begin;
A: select v from t where id = 1;
B: select v from t where id = 1;
A: update t set v = 2 where id = 1;
B: update t set v = 3 where id = 1;
B: rollback;
A: commit;
