create table accounts (id int primary key, balance int not null);
insert into accounts values (1, 1000), (2, 2000);

B: begin;
B: select balance from accounts where id = 1;
-- The whole transfer is one statement.
A: update accounts set balance = balance + case id when 1 then -100 else 100 end;
B: select balance from accounts where id = 2;
B: commit;
