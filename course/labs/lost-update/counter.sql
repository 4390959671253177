create table counter (id int primary key, n int not null, version int not null);
insert into counter select i, 0, 0 from generate_series(1, 10) i;
