-- Readers block the commit of a write transaction even if it has changed no rows.
create table t (id int primary key, v int);
insert into t values (1, 10);
A: begin;
A: select * from t;
B: update t set v = 11 where id = 2;
B: begin immediate;
B: commit;
A: commit;
B: commit;
