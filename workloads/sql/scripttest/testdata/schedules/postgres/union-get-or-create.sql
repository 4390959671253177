create table hue (id serial primary key, nm text unique);
A: begin;
A: insert into hue (nm) values ('red');
B: with made as (insert into hue (nm) values ('red') on conflict do nothing returning id) select id from made union all select id from hue where nm = 'red';
A: commit;
