-- Gaps of composite and text keys follow the order of the values, ignoring case.
create table u (id int primary key, org int, name varchar(9), unique key (org, name));
insert into u values (1, 2, 'x'), (2, 1, 'm'), (3, 1, 'c');
A: begin;
A: delete from u where org = 1 and name = 'f';
B: insert into u values (4, 1, 'p');
B: insert into u values (5, 1, 'a');
B: insert into u values (6, 1, 'C');
B: insert into u values (7, 1, 'H');
A: commit;
