create table wallets (owner text primary key, balance int not null);
insert into wallets values ('ann', 5000), ('bob', 0);
