create table stock (id int primary key, qty int not null, sold int not null);
insert into stock values (1, 1, 0);
