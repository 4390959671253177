create table jobs (id int primary key, status varchar(10) not null);
create index pending on jobs (status, id);
insert into jobs select g, 'pending' from generate_series(1, 1200 * :scale) g;
