-- The search for children sees the latest rows, so a committed child is no read-write conflict.
create table p (id int primary key);
create table c (id int primary key, p int references p (id));
insert into p values (1);
A: begin isolation level serializable;
A: insert into c values (1, 1);
B: begin isolation level serializable;
B: delete from p where id = 1;
A: commit;
B: rollback;
