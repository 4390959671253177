create table articles (id int primary key, revision int not null);
insert into articles values (1, 0), (2, 0), (3, 0);

A: begin;
B: begin;
B: update articles set revision = revision + 1 where id = 3;
A: select id from articles where id in (3, 1, 2) order by id for update;
B: select id from articles where id in (1, 3) order by id for update;
A: commit;
B: commit;
