create table seat (id int primary key, sold int not null);
insert into seat select g, 0 from generate_series(1, 4) g;
