-- What migrations emit.
create table farms (id int primary key);
create table barns (id int primary key, farm int, spare int);
alter table barns add constraint f1 foreign key (farm) references farms (id) deferrable initially deferred;
alter table barns add constraint f2 foreign key (spare) references farms (id) on delete set null on update cascade;
create unique index one_barn on barns (farm) where spare is null;
A: select count(*) from barns;
