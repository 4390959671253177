-- A row updated twice in a transaction has its foreign key checked again.
create table herds (id int primary key);
create table goats (id int primary key, kg int, herd int references herds (id));
insert into herds values (3);
insert into goats values (8, 40, 3);
A: delete from herds where id = 0;
B: begin;
B: select id from herds where id = 3 for update;
A: begin;
A: update goats set kg = 41 where id = 8;
A: update goats set kg = 42 where id = 8;
B: commit;
A: commit;
