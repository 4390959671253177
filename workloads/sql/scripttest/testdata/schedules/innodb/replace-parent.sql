-- REPLACE deletes a referenced row before it inserts, except in MySQL 9.6, which updates it.
create table t (id int primary key, v int);
create table u (id int primary key, a int, foreign key (a) references t (id));
create table w (id int primary key, a int, foreign key (a) references t (id) on delete cascade);
insert into t values (1, 0), (2, 0);
insert into u values (1, 1);
insert into w values (1, 2);
A: replace into t values (1, 1);
A: replace into t values (2, 1);
