-- INSERT … SELECT inserts each row before it locks the next.
create table o (id int primary key, t int);
insert into o values (1, 20), (2, 30);
create table c (id int primary key, t int);
A: begin;
B: begin;
A: update o set t = 0 where id = 2;
B: insert into c select * from o;
A: insert into c values (1, 0);
A: commit;
B: commit;
