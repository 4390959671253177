create table t (id integer primary key, n int, flag boolean, at text);
insert into t values (1, null, 1, '2024-01-31 10:00:00'), (2, 5, 0, null);
A: select id, ifnull(n, -1), iif(flag, 'on', 'off'), concat('n', n, flag = 1), flag = true, not flag from t order by n;
A: select datetime(at, '+1 month'), datetime(at, '-90 minutes', 'start of day'), date(at, '+1 day'), time(at), unixepoch(at) from t order by id;
A: select strftime('%Y/%m/%d %H:%M:%f %s', at, '1.5 seconds'), datetime(1700000000, 'unixepoch'), datetime('2024-01-01T10:00:00+02:00') from t where id = 1;
A: select at < datetime('now', '-5 minutes'), current_timestamp = datetime(), current_date = date('now') from t where id = 1;
