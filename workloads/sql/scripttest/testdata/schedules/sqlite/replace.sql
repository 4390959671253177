-- OR REPLACE deletes every conflicting row and applies its foreign keys. OR IGNORE also skips rows
-- that violate NOT NULL or CHECK.
create table t (id int primary key, u int unique, v int not null default 7 check (v > 0));
create table c (id int primary key, t int references t (id) on delete cascade);
create table d (id int primary key, t int references t (id));
insert into t values (1, 1, 10), (2, 2, 20), (3, 3, 30), (4, 4, 40);
insert into c values (1, 1), (2, 3);
insert into d values (1, 4);
insert or replace into t values (4, 4, 41);
insert or ignore into t values (4, 5, 42);
A: insert or replace into t values (1, 2, null);
A: replace into t values (4, 8, 43);
A: replace into t values (5, 8, 50);
A: replace into t values (3, 3, 0);
A: insert or ignore into t values (6, 6, null), (7, 7, 0), (8, 3, 80), (9, 9, 90);
A: insert or ignore into c values (3, 99);
