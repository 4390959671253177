begin;
select id from jobs where status = 'pending' order by id limit 1 for update skip locked \gset
update jobs set status = 'done' where id = :id;
commit;
