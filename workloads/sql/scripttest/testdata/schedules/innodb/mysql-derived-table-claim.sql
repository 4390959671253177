-- On a table this small, IN with a derived table scans all rows: B waits until A commits.
create table job (id int primary key, state int, key(state));
insert into job values (1,0),(2,0),(3,0),(4,1),(5,1),(6,1);
A: begin;
A: update job set state = 1 where id in (select id from (select id from job where state = 0 order by id limit 1 for update skip locked) x);
B: begin;
B: update job set state = 1 where id in (select id from (select id from job where state = 0 order by id limit 1 for update skip locked) x);
A: commit;
B: commit;
