create table counter (id int primary key, n int not null);
create table outbox (id serial primary key, mail text not null);
insert into counter values (1, 0);
