create table accounts (id int primary key, balance int not null check (balance >= 0));
insert into accounts values (1, 5000), (2, 3000);

A: begin;
B: begin;
A: update accounts set balance = balance - 500 where id = 1;
B: update accounts set balance = balance - 300 where id = 2;
A: update accounts set balance = balance + 500 where id = 2;
B: update accounts set balance = balance + 300 where id = 1;
A: commit;
B: commit;
