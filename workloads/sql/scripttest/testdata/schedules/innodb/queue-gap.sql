-- A poll with SKIP LOCKED that reaches the end of the index blocks new entries.
create table jobs (id int primary key, urgency int, key (urgency));
insert into jobs values (1, 5), (2, 5);
A: begin;
A: select id from jobs order by urgency limit 10 for update skip locked;
B: insert into jobs values (3, 5);
A: commit;
