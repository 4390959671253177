-- A conflict with a row that the snapshot cannot see.
create table labels (word text primary key);
A: begin isolation level repeatable read;
A: select count(*) from labels;
B: insert into labels values ('red');
A: insert into labels values ('red') on conflict do nothing;
A: commit;
