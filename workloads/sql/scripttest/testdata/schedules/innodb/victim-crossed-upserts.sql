-- Both transactions weigh the same, so B, which closes the cycle, gets error 1213.
create table tally (shop int not null, day int not null, n int, primary key (shop, day), key by_day (day));
A: begin;
B: begin;
A: insert into tally values (1, 10, 0) on duplicate key update n = n + 1;
B: insert into tally values (1, 20, 0) on duplicate key update n = n + 1;
A: insert into tally values (1, 20, 0) on duplicate key update n = n + 1;
B: insert into tally values (1, 10, 0) on duplicate key update n = n + 1;
A: commit;
B: commit;
