-- Quoting, type affinity, AUTOINCREMENT and conflict clauses.
create table "Task" ([Id] integer primary key autoincrement, `name` varchar(2) not null collate nocase unique, at unsigned big int, note, "doneAt" datetime);
insert into task (name, at, note) values ('long name', 5000000000, 1), ('b\', null, 'one');
A: select id, NAME, at, note, doneat from TASK order by [id] limit 0, 2;
A: select 1 == 1, 2 is 2, null is not 1, 1 < 2 = 2 < 3, 'a' || 'b' = 'ab', at isnull, at notnull from task where id = 1;
A: delete from task where id = 2;
A: begin immediate transaction;
A: insert into task (name) values ('c') returning id;
A: rollback transaction;
A: insert into task (name) values ('d') returning id;
A: insert into task (id, name) values (10, 'e');
A: select * from sqlite_sequence;
A: insert into task (name) values ('D');
A: insert into task (id, name, at) values (1, 'x', 2) on conflict (id) do update set at = at + excluded.at;
A: insert or ignore into task (id, name) values (3, 'y'), (4, null), (5, 'z');
A: insert or replace into task (id, name) values (3, 'e');
A: replace into task (id, name) values (6, 'z');
A: select id, name from task not indexed order by id;
