-- Both sessions insert a child and then update its parent.
create table albums (id int primary key, photos int not null);
create table pics (id int primary key, album int, foreign key (album) references albums (id));
insert into albums values (1, 0);
A: begin;
B: begin;
A: insert into pics values (1, 1);
B: insert into pics values (2, 1);
A: update albums set photos = photos + 1 where id = 1;
B: update albums set photos = photos + 1 where id = 1;
A: commit;
B: commit;
