-- AUTO_INCREMENT, ON DUPLICATE KEY UPDATE, REPLACE and INSERT IGNORE, with their row counts.
create table u (id int auto_increment primary key, k int, n int, unique key (k));
insert into u values (5, 1, 0);
insert into u values (null, 2, 0);
replace into u values (5, 1, 7);
A: begin;
A: insert into u (k, n) values (3, 0);
A: select last_insert_id();
A: insert into u values (20, 1, 1) on duplicate key update n = n + values(n);
A: replace into u values (6, 3, 9);
A: insert ignore into u values (5, 8, 0), (30, 9, 0);
B: select n from u where id = 5 lock in share mode;
A: commit;
B: delete from u order by n desc limit 1;
