-- MAX in INSERT … SELECT locks the entry before an empty range: B waits until A commits.
create table bill (id int primary key auto_increment, shop int not null, no int not null, unique key (shop, no));
insert into bill(shop,no) values (1, 1), (3, 1);
A: begin;
A: insert into bill(shop,no) values (1, 2);
B: begin;
B: insert into bill(shop,no) select 2, coalesce(max(no),0)+1 from bill where shop = 2;
A: commit;
B: commit;
