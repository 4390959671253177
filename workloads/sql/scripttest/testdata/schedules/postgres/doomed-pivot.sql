-- The reader is not declared read only, and commits after the first writer.
create table rates (id int primary key, n int);
create table fares (id int primary key, n int);
insert into rates values (1, 1);
insert into fares values (1, 1);
A: begin isolation level serializable;
B: begin isolation level serializable;
C: begin isolation level serializable;
A: update rates set n = 2 where id = 1;
B: select n from rates where id = 1;
B: update fares set n = 6 where id = 1;
C: select n from fares where id = 1;
A: commit;
C: commit;
B: commit;
