-- Of two pivots, a commit dooms the one whose conflict is older. That saves the other.
create table t (id int primary key, a int, v int);
insert into t values (3, 3, 30);
C: begin isolation level serializable;
A: begin isolation level serializable;
A: update t set v = 31 where id = 3;
C: select * from t where a = 3;
D: begin isolation level serializable;
D: insert into t values (4, 6, 40);
C: insert into t values (9, 1, 90);
D: commit;
A: commit;
C: commit;
