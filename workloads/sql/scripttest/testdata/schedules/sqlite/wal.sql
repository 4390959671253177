-- In WAL mode a reader does not block a writer, but then cannot write.
create table dials (id integer primary key, n int);
insert into dials values (1, 0);
A: pragma journal_mode = wal;
A: begin;
A: select n from dials;
B: update dials set n = 1;
A: update dials set n = 2;
A: rollback;
