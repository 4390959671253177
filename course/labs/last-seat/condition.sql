create table flight (id int primary key, seats int not null);
create table tickets (clerk text primary key);
insert into flight values (1, 1);

A: begin;
B: begin;
A: update flight set seats = seats - 1 where id = 1 and seats > 0;
B: update flight set seats = seats - 1 where id = 1 and seats > 0;
A: insert into tickets values ('ann');
A: commit;
-- B's update changed no row, so B sells no ticket.
B: commit;
