\set id random(1, 10)
begin;
select n from counter where id = :id \gset
update counter set n = :n + 1 where id = :id;
commit;
