create table flight (id int primary key, seats int not null);
create table tickets (clerk text primary key);
insert into flight values (1, 1);

A: begin;
B: begin;
A: select seats from flight where id = 1 for update;
B: select seats from flight where id = 1 for update;
A: update flight set seats = 0 where id = 1;
A: insert into tickets values ('ann');
A: commit;
-- B's select returns 0 seats, so B sells no ticket.
B: commit;
