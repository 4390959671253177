-- Two sessions increment a counter, and one update is lost (docs/reference/sql.md).
create table counter (id int primary key, n int not null);
insert into counter values (1, 0);

A: begin;
B: begin;
A: select n from counter where id = 1;
B: select n from counter where id = 1;
A: update counter set n = 1 where id = 1;
B: update counter set n = 1 where id = 1;
A: commit;
B: commit;
