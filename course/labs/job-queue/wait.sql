create table jobs (id int primary key, worker text);
insert into jobs values (1, null), (2, null), (3, null), (4, null);

A: begin;
B: begin;
C: begin;
A: select id from jobs where worker is null order by id limit 1 for update;
B: select id from jobs where worker is null order by id limit 1 for update;
A: update jobs set worker = 'A' where id = 1;
A: commit;
C: select id from jobs where worker is null order by id limit 1 for update;
B: update jobs set worker = 'B' where id = 2;
B: commit;
C: update jobs set worker = 'C' where id = 3;
C: commit;
