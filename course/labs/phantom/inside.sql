create table numbers (n int primary key);
insert into numbers values (10), (20), (30);

A: begin;
A: select n from numbers where n between 15 and 25 order by n;
B: insert into numbers values (18);
A: select n from numbers where n between 15 and 25 order by n;
A: commit;
