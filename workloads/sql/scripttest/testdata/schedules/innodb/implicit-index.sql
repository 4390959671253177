-- InnoDB makes an index for a foreign key.
create table teams (id int primary key);
create table kits (id int primary key, team int, n int, foreign key (team) references teams (id));
insert into teams values (1), (2), (3), (4), (5), (6);
insert into kits select id, id, 0 from teams;
A: begin;
A: update kits set n = 1 where team = 1;
B: update kits set n = 1 where team = 5;
A: commit;
