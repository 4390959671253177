-- In MySQL, REPLACE of an equal row adds to the weight of its transaction.
create table t (s int not null, d int not null, n int, primary key (s, d), key by_d (d));
insert into t values (1, 10, 0);
A: begin;
B: begin;
A: replace into t values (1, 10, 0);
B: insert ignore into t values (1, 20, 0);
A: insert into t values (1, 20, 0) on duplicate key update n = n + 1;
B: insert ignore into t values (1, 10, 0);
A: commit;
B: commit;
