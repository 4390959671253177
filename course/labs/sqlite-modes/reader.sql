create table t (id int primary key, v int not null);
insert into t values (1, 1);

A: begin;
A: select v from t where id = 1;
B: begin;
B: update t set v = 2 where id = 1;
B: commit;
A: select v from t where id = 1;
A: commit;
