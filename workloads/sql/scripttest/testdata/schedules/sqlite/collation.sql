-- NOCASE belongs to a column, and LIKE ignores case in any.
create table t (id integer primary key, name text collate nocase, code text);
insert into t values (1, 'bob', 'bob'), (2, 'Carol', 'carol'), (3, 'BOB', 'B\B'), (4, 'alice', 'Zed');
A: select id, name = 'Bob', code = 'Bob', 'a' = 'A', lower(name) = 'BOB', name in ('CAROL', 'x'), code like 'B%', code like 'b\_' from t order by id;
A: select id from t order by name, id;
A: select count(*), min(id) from t group by name order by 2;
A: select count(distinct name), min(name), max(name), min(code) from t;
