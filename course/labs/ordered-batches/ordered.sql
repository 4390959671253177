create table articles (id int primary key, revision int not null);
insert into articles values (1, 0), (2, 0), (3, 0);

A: begin;
B: begin;
A: select id from articles where id in (3, 1, 2) order by id for update;
B: select id from articles where id in (3, 2) order by id for update;
A: update articles set revision = revision + 1 where id in (3, 1, 2);
A: commit;
B: update articles set revision = revision + 1 where id in (3, 2);
B: commit;
