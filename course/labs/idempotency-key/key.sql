create table wallets (owner text primary key, balance int not null);
create table payments (key text primary key);
insert into wallets values ('ann', 5000), ('bob', 1200);

A: begin;
A: insert into payments values ('order 17');
A: update wallets set balance = balance - 100 where owner = 'ann';
A: update wallets set balance = balance + 100 where owner = 'bob';
A: commit;
-- The reply is lost, so the client repeats the request.
A: begin;
A: insert into payments values ('order 17');
A: update wallets set balance = balance - 100 where owner = 'ann';
A: update wallets set balance = balance + 100 where owner = 'bob';
A: commit;
