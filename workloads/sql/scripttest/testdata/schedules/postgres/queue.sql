-- Workers claim distinct due jobs.
create table jobs (id int primary key, due timestamp, worker int);
insert into jobs values (1, '2022-03-04 05:00:00', null), (2, '2022-03-04 06:00:00', null), (3, '2022-03-05 07:00:00', null), (4, '2999-01-01 08:00:00', null);
A: select id from jobs where due <= now() order by id for update skip locked;
A: select now() - interval '5 minutes' < now(), pg_try_advisory_xact_lock(12);
A: begin;
A: with one as (select id from jobs where worker is null limit 1 for update skip locked) update jobs set worker = 1 from one where jobs.id = one.id returning jobs.id;
B: begin;
B: update jobs set worker = 2 where id in (select id from jobs where worker is null order by id limit 1 for update skip locked) returning id;
C: update jobs set worker = 3 where id = (select id from jobs where worker is null and due < now() order by due limit 1 for update skip locked) returning id;
C: delete from jobs where id = (select id from jobs where worker is null and due < now() limit 1 for update skip locked);
A: rollback;
B: commit;
A: begin;
A: with locked as (select id from jobs order by id for update) select id from locked limit 1;
B: update jobs set worker = 5 where id = any(array[3,2]::integer[]);
B: update jobs set worker = 6 where id = any('{3,1,2}');
A: commit;
