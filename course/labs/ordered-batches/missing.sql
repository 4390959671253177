create table articles (id int primary key, revision int not null);
insert into articles values (1, 0), (2, 0), (3, 0);

A: begin;
A: select id from articles where id in (3, 7) order by id for update;
-- A found only one of its two rows, so it cancels the batch.
A: rollback;
