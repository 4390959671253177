-- Later assignments see earlier ones.
create table bins (id int primary key, n int, seen int);
insert into bins values (1, 1, 0);
A: update bins set n = n + 1, seen = n;
A: select seen from bins;
