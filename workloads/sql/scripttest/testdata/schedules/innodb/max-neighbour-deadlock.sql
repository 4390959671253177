-- MAX over an empty range locks the record before it: B waits for A, and A then gets error 1213.
create table line (book int not null, no int not null, primary key (book, no));
insert into line values (1, 1), (9, 1);
A: begin;
B: begin;
A: insert into line values (1, 2);
B: insert into line values (5, 7);
B: select max(no) from line where book = 3 for update;
A: select max(no) from line where book = 7 for update;
A: commit;
B: commit;
