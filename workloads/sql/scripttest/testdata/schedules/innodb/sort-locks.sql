-- Sorting without an index locks every row read, not only those within the limit.
create table chores (id int primary key, due int);
insert into chores values (1, 30), (2, 20), (3, 10);
A: begin;
B: begin;
A: select id from chores order by due limit 1 for update skip locked;
B: select id from chores order by due limit 1 for update skip locked;
A: commit;
B: commit;
