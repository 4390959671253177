create table wallets (owner text primary key, balance int not null check (balance >= 0));
insert into wallets values ('ann', 5000), ('bob', 1200), ('eve', 300);

A: begin;
A: update wallets set balance = balance + 700 where owner = 'bob';
A: update wallets set balance = balance - 700 where owner = 'eve';
A: commit;
A: select sum(balance) from wallets;
