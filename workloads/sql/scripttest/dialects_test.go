package scripttest

import (
	"strings"
	"testing"

	"interleave/course/sessions"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// TestDialects runs testdata/dialects. The dumps are the unedited output of mariadb-dump 10.11,
// mysqldump 9.6, pg_dump 15 and sqlite3 3.40, and two files per protocol that of Django 3.2 and
// SQLAlchemy 1.4. Results were compared with the systems' own clients or scripts/against -replay.
// MySQL 9.6 alone accepts the orphan order in its dump: the foreign key's index has a null there.
func TestDialects(t *testing.T) { runSchedules(t, "testdata/dialects") }

func TestDialectRefusalsAndCaveats(t *testing.T) {
	const schema = "create table t (id int primary key, n int, s text); insert into t values (1, 10, 'a');\n"
	const enum = "create type m as enum ('b', 'a'); create table e (m m, j jsonb, b bytea);\n"
	for _, c := range [][3]string{
		{"postgres", "A: select `n` from t", "f:2:11: under postgres, MySQL or SQLite syntax"},
		{"postgres", "A: insert ignore into t values (1)", "f:2:11: under postgres, MySQL syntax"},
		{"innodb", "A: insert or ignore into t values (1)", "f:2:11: under innodb, SQLite syntax"},
		{"innodb", "A: select `n` # x\n  from `t` where `n`::int = 1", `f:3:21: under innodb, the syntax at or near "::int"`},
		{"innodb", "A: select 'a\\b'::text", "a backslash in a string together with PostgreSQL syntax"},
		{"innodb", "A: select n --1\nfrom t", "f:2:13: under innodb, -- without a following space"},
		{"innodb", "A: lock tables t write", "f:2:4: LOCK TABLES outside the schema"},
		{"innodb", "A: set @a = 1", "f:2:4: SET with a user variable"},
		{"innodb", "A: set global transaction isolation level read committed", "f:2:8: SET GLOBAL TRANSACTION"},
		{"innodb", "A: select n from t force index (`nope`)", "f:2:33: a hint for the unknown index nope"},
		{"innodb", "A: update t set n = 0x31", "a binary value for the int column n"},
		{"innodb", "A: insert into t select * from t u on duplicate key update n = u.n", "a column of another table"},
		{"innodb", "create table `U` (a int); A: select a::int from U", "the name U in another case"},
		{"innodb", "create table u (s text, unique key (s(3))); A: commit", "a unique index on a column prefix"},
		{"innodb", "create table u (s enum('b', 'a')); A: select s from u order by s", "ORDER BY on a value of type enum"},
		{"innodb", "create view v as select 1; A: select * from `v`", "f:2:45: view `v`"},
		{"innodb", "set foreign_key_checks = 0; create table u (a int references v (a)); A: commit", `in a foreign key: relation "v" does not exist`},
		{"innodb", "set sql_mode = 'NO_BACKSLASH_ESCAPES'; A: commit", "SET sql_mode"},
		{"innodb", "A: select cast(-n as unsigned) from t", "casting a negative number"},
		{"innodb", "set autocommit = 0; A: commit", "note: SET autocommit in the setup"},
		{"innodb", "A: insert into t (id, n) values (2, id + 1)", "reading column id in VALUES"},
		{"innodb", "create table u (a int references t (n)); A: commit", "a foreign key to columns that are not a unique key"},
		{"innodb", "A: delimiter //\nselect 1//", "f:2:4: DELIMITER"},
		{"innodb", `A: select "n" from t where s = "a"`, "note: double quotes enclose identifiers"},
		{"innodb", "A: select /*+ no_index(t) */ 1", "an optimizer hint in a comment"},
		{"innodb", "A: set innodb_lock_wait_timeout = 0", "innodb_lock_wait_timeout = 0 is not supported: want at least 1"},
		{"innodb", "A: select n from shop.t; B: select n from other.t", "f:2:43: other.t beside shop.t"},
		{"postgres", "A: update tenant_a.t set n = 1", "f:2:11: tenant_a.t beside public.t is not supported"},
		{"postgres", "A: set search_path = tenant_a", "search_path = tenant_a is not supported"},
		{"postgres", "set search_path = a; create table if not exists t (id int); A: commit", "the same table name in two schemas"},
		{"postgres", "A: set idle_in_transaction_session_timeout = '10ms'", "f:2:8: idle_in_transaction_session_timeout = 10ms is not supported: want 0"},
		{"postgres", "set default_transaction_isolation = 'serializable'; A: commit", "a default isolation level in the setup"},
		{"postgres", "A: select n::text from t lock in share mode", "note: LOCK IN SHARE MODE is accepted here"},
		{"innodb", "A: begin immediate; A: commit", "note: BEGIN IMMEDIATE is accepted here"},
		{"sqlite", "A: delete from t limit 1", "f:2:18: under sqlite, UPDATE or DELETE with ORDER BY or LIMIT"},
		{"sqlite", "create table u (a unique on conflict replace); A: commit", "f:2:26: ON CONFLICT in a constraint"},
		{"sqlite", "begin;\ncreate table u (a, b);\n create index i on u (b);\ncommit; A: commit", "f:4:23: an index on a column without a type"},
		{"postgres", enum + "A: select m < 'a' from e", "f:3:13: < on a value of type enum"},
		{"postgres", enum + "A: select max(m) from e", "max on a value of type enum"},
		{"postgres", enum + "A: select x from (select j as x from e) s order by x", "ORDER BY on a value of type jsonb"},
		{"postgres", enum + "A: select length(b) from e", "length on a value of type bytea"},
		{"postgres", enum + "A: select b || b from e", "|| on a value of type bytea"},
		{"postgres", enum + "A: select b like 'a' from e", "like on a value of type bytea"},
		{"postgres", "create table u (a interval); A: select a > interval '1 day' from u", "an operator on an interval column"},
		{"postgres", "create unique index i on t (lower(s)); A: commit", "a unique expression index"},
		{"postgres", "alter table t add column m int; A: commit", "adding a column to a table that has rows"},
		{"postgres", "create table u (a int, b int default f()); A: insert into u values (1)", "the default of column b: function f"},
		{"postgres", "alter table t add check (f(n)); A: update t set n = 1", "check constraint t_check: function f"},
		{"postgres", "alter table t add check (f(n)); A: table t", "note: check constraint t_check is not supported"},
	} {
		s, err := sessions.Parse("f", schema+c[1])
		if err != nil {
			t.Fatal(err)
		}
		p := txnproto.MustProtocol(c[0])
		params, _ := txnproto.NewParams(p.Name, p.Params, nil)
		var got string
		if r, err := s.Run(p, params, sql.DialectOf(p.Name), s.Orders[0]); err != nil {
			got = strings.Replace(err.Error(), "ERROR:  0A000: ", "", 1)
		} else {
			got = "note: " + strings.Join(r.Notes, " note: ")
		}
		if !strings.Contains(got, c[2]) {
			t.Errorf("%s: %s: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
}
