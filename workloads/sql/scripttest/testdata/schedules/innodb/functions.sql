create table t (id int primary key auto_increment, n int, flag tinyint(1), at datetime, d date);
insert into t values (1, null, 1, '2024-01-31 10:00:00', '2024-02-29'), (2, 5, 0, null, null);
A: select id, ifnull(n, -1), if(flag, 'on', 'off'), concat('n', n, flag = 1), n <=> null, flag = true, not flag from t order by n;
A: select id from t order by n desc;
A: select sum(n > 1), max(id), max((id = 1) + 1) from t where id group by id order by id;
A: select at + interval 1 month, date_sub(at, interval 90 minute), d + interval 1 year, date_add(d, interval 1 hour), adddate(d, 2) from t order by id;
A: select '2024-01-31' + interval 1 quarter, datediff(d, at), timestampdiff(hour, at, d), date(at) from t where id = 1;
A: select from_unixtime(unix_timestamp(at)) = at, at < now() - interval 5 minute, now(6) >= now(), curdate() = date(now()), length(uuid()) from t where id = 1;
A: select max(id) from t for update;
