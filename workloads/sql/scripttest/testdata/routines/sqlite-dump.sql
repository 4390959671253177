PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE account (id integer primary key, balance int, note text);
INSERT INTO account VALUES(1,10,'a');
INSERT INTO account VALUES(2,20,'b');
CREATE TABLE audit (id integer primary key, what text);
CREATE TABLE orders (id integer primary key, account int references account on delete cascade, state text);
INSERT INTO orders VALUES(1,1,'new');
CREATE TRIGGER gone delete on [orders] begin
  insert into audit (what) values (case when old.id then 'x; y' end);
  select 1;
end;
CREATE TRIGGER noted after update of note, id on "Account" begin select 1; end;
COMMIT;
