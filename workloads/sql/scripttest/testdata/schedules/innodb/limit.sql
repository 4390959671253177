-- A scan with LIMIT locks nothing beyond the last row that it needs.
create table t (id int primary key, a int, b int, v int, key (a), unique key (b));
insert into t values (10, 10, 10, 0), (20, 20, 20, 0), (30, 30, 30, 0), (40, 40, 40, 0), (50, 50, 50, 0), (60, 60, 60, 0), (70, 70, 70, 0), (80, 80, 80, 0), (90, 90, 90, 0), (100, 100, 100, 0), (110, 110, 110, 0), (120, 120, 120, 0), (130, 130, 130, 0), (140, 140, 140, 0), (150, 150, 150, 0), (160, 160, 160, 0), (170, 170, 170, 0), (180, 180, 180, 0), (190, 190, 190, 0), (200, 200, 200, 0), (210, 210, 210, 1), (220, 220, 220, 1), (230, 230, 230, 1), (240, 240, 240, 1), (250, 250, 250, 1);
A: begin;
A: select id from t where v = 1 order by id limit 1 for update;
B: update t set v = 2 where id = 220;
B: update t set v = 2 where id = 200;
A: commit;
