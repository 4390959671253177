-- Either queue can be reordered. With the statements milliseconds apart, C's check lets B go first.
-- With pauses longer than deadlock_timeout, B's check lets A go first.
create table ta (id int); create table tb (id int);
A: begin;
B: begin;
C: begin;
D: begin;
A: lock table ta in access share mode;
B: lock table tb in access share mode;
C: lock table ta;
D: lock table tb;
A: lock table tb in access share mode;
B: lock table ta in access share mode;
A: commit;
B: commit;
C: commit;
D: commit;
