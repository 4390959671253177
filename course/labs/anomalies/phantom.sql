create table t (id int primary key, v int not null);
insert into t values (1, 1);

A: begin;
A: select count(*) from t where id > 0;
B: insert into t values (2, 2);
A: select count(*) from t where id > 0;
A: commit;
