create table t (id int primary key, v int not null);
insert into t values (1, 1);

A: begin immediate;
B: begin immediate;
A: update t set v = 2 where id = 1;
A: commit;
B: begin immediate;
B: update t set v = 3 where id = 1;
B: commit;
