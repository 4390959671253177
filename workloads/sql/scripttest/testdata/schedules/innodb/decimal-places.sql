-- The decimal places of conditional expressions, averages and unions.
create table t (id int primary key, u int, d decimal(10,2), f double);
insert into t values (1, 7, 1.5, 1), (2, 0, null, 2), (4, 1, 2.25, 3);
A: select coalesce(id/u,0), ifnull(id/u,0), if(id=1,1/3,1), case when id=1 then 1/3 else 1 end from t order by id;
A: select coalesce(d,0), ifnull(d,0), if(id=1,d,1), case when id=1 then d else 1 end, greatest(d,2), least(id/3,1), nullif(id/3,1) from t order by id;
A: select if(id=1,0.5,0.25), case id when 1 then 0.5 else 0.25 end, coalesce(0.5,0.25), greatest(0.5,0.25), if(d>1.255,0.5,0) from t order by id;
A: select concat(coalesce(d,0)), concat(if(id=1,d,1)), if(id=1,d,1)+1, coalesce(d,0)*1.5 from t order by id;
A: select if(id=1,d,1)/3 from t order by id;
A: select coalesce(sum(d),0), coalesce(avg(id),0), ifnull(max(d),0), coalesce(sum(d*d),0), coalesce(sum(d)+1,0),coalesce(round(sum(d),1),0), coalesce(sum(id),0), coalesce(-sum(d),0), coalesce(floor(sum(d)),0), coalesce((select d from t where id=9),0) from t where id>9;
A: select avg(id), avg(d), avg(f), avg(id)*3, avg(id)=2.3333, round(avg(id),6), avg(distinct u), concat(avg(id)), avg(id)/2, floor(avg(id)) from t;
A: select id from t where id > (select avg(id) from t) order by id;
A: select u, avg(id)*3 from t group by u having avg(id)>1 order by u;
A: select d*d from t union select 1 order by 1;
A: select 1/2 union select 1 union select 0.5 order by 1;
A: select 1/3*3, 1/3/3, 1/3 = 0.3333, avg(id/3) from t;
A: select round(d, 4) from t where id = 1;
