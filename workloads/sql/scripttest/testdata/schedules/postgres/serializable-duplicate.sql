-- A duplicate after a read of the key is a serialization failure.
create table lockers (nr int primary key);
A: begin isolation level serializable;
B: begin isolation level serializable;
A: select nr from lockers where nr = 4;
B: select nr from lockers where nr = 4;
A: insert into lockers values (4);
A: commit;
B: insert into lockers values (4);
B: commit;
