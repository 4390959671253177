\set a random(1, 8)
\set b random(9, 1000000)
begin;
insert into seat values (:b, 0);
update seat set sold = sold + 1 where id >= :a;
commit;
