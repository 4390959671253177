-- now() is the start of the transaction; the other clocks advance.
create table marks (id int primary key, at timestamptz default now());
A: begin;
A: insert into marks values (1);
A: select pg_sleep(0), now() = at, statement_timestamp() > at, clock_timestamp() >= statement_timestamp() from marks;
B: insert into marks values (2);
A: select id from marks where at > now();
A: commit;
A: select id from marks where at < now() order by at desc;
A: delete from marks;
