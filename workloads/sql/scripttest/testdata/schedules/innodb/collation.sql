-- The default collation ignores case, and a binary one prevails over it.
create table t (id int primary key, name varchar(20), code varchar(20) collate utf8mb4_bin, kind enum('Cat', 'Dog'));
insert into t values (1, 'bob', 'bob', 'Cat'), (2, 'Carol', 'carol', 'Dog'), (3, 'BOB', 'BOB', 'Cat'), (4, 'alice', 'Zed', null);
A: select id, name = 'Bob', code = 'Bob', name = code, kind = 'cat', 'a' = 'A', name in ('CAROL', 'x'), name <=> 'ALICE' from t order by id;
A: select id, name like 'B%', code like 'B%', concat(name, '!') = 'BOB!', name between 'B' and 'c', nullif(name, 'CAROL') from t order by id;
A: select id from t order by name, id;
A: select id from t order by code;
A: select count(*), min(id) from t group by name order by 2;
A: select count(distinct name), count(distinct code), min(name), max(name), min(code) from t;
A: select count(*) from (select distinct name from t) d where name <> 'CAROL';
A: select id from t where name in (select upper(name) from t where id = 2);
A: select json_valid('{"a": 1}'), json_valid('{'), json_valid(null);
