create table lease (id int primary key, ms bigint);
insert into lease values (1, 2500);
A: delete from lease where ms / 1000 > 2;
A: select count(*) from lease;
