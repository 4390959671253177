create table account (id int primary key, balance int, note text);
create table audit (id int auto_increment primary key, what text);
create table orders (id int primary key, account int, state text, foreign key (account) references account (id) on delete cascade);
insert into account values (1, 10, 'a'), (2, 20, 'b');
insert into orders values (1, 1, 'new');
DELIMITER $$
create trigger gone after delete on orders for each row begin
  -- it's logged; always
  insert into audit (what) values ('x; y');
end$$
create trigger checked before update on orders for each row
  if new.state = '' then signal sqlstate '45000'; end if$$
create function fee(n int) returns int deterministic begin
  again: loop
    leave again;
  end loop;
  return case when n > 0 then 1 else 0 end;
end$$
create procedure tidy() begin delete from audit; end$$
DELIMITER ;
create trigger stamped before insert on audit for each row set new.what = lower(new.what);
