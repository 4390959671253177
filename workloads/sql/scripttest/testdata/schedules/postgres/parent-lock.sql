-- A delete waits for the insert of a child.
create table shelves (id int primary key);
create table boxes (id int primary key, shelf int references shelves (id));
insert into shelves values (7);
A: begin;
A: insert into boxes values (1, 7);
B: delete from shelves where id = 7;
A: commit;
A: select count(*) from shelves;
