create table stock (id int primary key, qty int not null, version int not null);
insert into stock values (1, 10, 3);

A: select qty, version from stock where id = 1;
B: select qty, version from stock where id = 1;
A: update stock set qty = 8, version = 4 where id = 1 and version = 3;
B: update stock set qty = 5, version = 4 where id = 1 and version = 3;
-- B's update matched no row, so B reads again and retries.
B: select qty, version from stock where id = 1;
B: update stock set qty = 3, version = 5 where id = 1 and version = 4;
