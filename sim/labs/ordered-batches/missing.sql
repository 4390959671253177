create table articles (id int primary key, revision int not null);
insert into articles values (1, 0), (2, 0), (3, 0);

A: begin;
A: select id from articles where id in (3, 7) order by id for update;
B: insert into articles values (7, 0);
B: update articles set revision = revision + 1 where id = 3;
-- A locked only one of its two rows, so it cancels the batch.
A: rollback;
