create table flight (id int primary key, seats int not null);
create table tickets (clerk text primary key);
insert into flight values (1, 1);

A: begin;
B: begin;
A: select seats from flight where id = 1;
B: select seats from flight where id = 1;
-- Both sessions saw a free seat, so both sell it.
A: update flight set seats = 0 where id = 1;
A: insert into tickets values ('ann');
A: commit;
B: update flight set seats = 0 where id = 1;
B: insert into tickets values ('bob');
B: commit;
