-- An integer primary key numbers itself.
create table memos (id integer primary key, body text);
A: insert into memos (body) values ('milk');
A: select id from memos;
A: insert into memos values (500, 'a'), (null, 'b') returning id;
A: delete from memos where id > 1;
A: insert into memos (body) values ('c') returning id;
