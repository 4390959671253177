create table stock (id int primary key, qty int not null);
insert into stock values (1, 10);

A: select qty from stock where id = 1;
B: select qty from stock where id = 1;
A: update stock set qty = 8 where id = 1;
B: update stock set qty = 5 where id = 1;
