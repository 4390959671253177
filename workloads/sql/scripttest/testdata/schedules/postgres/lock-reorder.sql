-- A cycle that only the order of a queue closes is resolved without a victim.
create table t (id int primary key);
create table u (id int primary key);
insert into u values (1);
A: begin;
B: begin;
C: begin;
A: select * from t;
C: delete from u;
B: lock table t;
C: select * from t;
A: delete from u;
C: commit;
A: commit;
B: commit;
