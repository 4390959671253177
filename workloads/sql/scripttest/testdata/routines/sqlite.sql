create table account (id integer primary key, balance int, note text);
create table audit (id integer primary key, what text);
create table orders (id integer primary key, account int references account on delete cascade, state text);
insert into account values (1, 10, 'a'), (2, 20, 'b');
insert into orders values (1, 1, 'new');
create trigger if not exists gone delete on [orders] begin
  insert into audit (what) values (case when old.id then 'x; y' end);
  select 1;
end;
create trigger noted after update of note, id on "Account" begin select 1; end;
