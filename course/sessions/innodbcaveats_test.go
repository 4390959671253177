package sessions

import (
	"strings"
	"testing"
)

// MySQL 8.4.2 raises error 1093 for the statements marked true, and runs the others.
func TestTargetTableInSubquery(t *testing.T) {
	const mysql = "create table z (a int primary key) collate utf8mb4_0900_bin; create table y (a int); A: "
	for statement, rejected := range map[string]bool{
		"delete from z where a in (select a from z)":                                                          true,
		"update z set a = (select max(a) from z x)":                                                           true,
		"insert into z values ((select count(*) from z))":                                                     true,
		"insert into z values ((select count(*) from z x))":                                                   false,
		"insert into z values ((select count(*) from z z))":                                                   true,
		"insert into z values (1) on duplicate key update a = (select max(a) from z)":                         true,
		"delete from z where a in (with x as (select a from y where a in (select a from z)) select a from x)": false,
		"insert into z select count(*) from z where not exists (select 1 from z)":                             false,
		"delete from z where a in (select a from y)":                                                          false,
		"delete from z where a in (select a from (select a from z) x)":                                        false,
		"delete from z where a = (select a from (select a from y where a in (select a from z)) x)":            false,
	} {
		if got := outcomeOf(t, "innodb", mysql+statement); strings.HasPrefix(got, "1093") != rejected {
			t.Errorf("%s: got %q, want error 1093: %v", statement, got, rejected)
		}
	}
}

// The expected values are those of MariaDB 10.11.19, or after mysql those of MySQL 8.4.2.
func TestInnoDBNotes(t *testing.T) {
	const (
		mysql   = "create table z (a int) collate utf8mb4_0900_bin; "
		accents = "update t set s = 'héé'; A: select length(s) from t"
		indexed = "create index k on t (n); A: select * from t where "
	)
	for _, c := range []struct{ script, want, note string }{
		{accents, "[[5]]", "length counts the bytes of UTF-8"}, // 3 in latin1
		{mysql + accents, "[[5]]", ""},
		{"create table u (s text) charset utf8mb4; insert into u values ('héé'); A: select length(s) from u", "[[5]]", ""},
		{"A: select length(s) from t", "[[1]]", ""},
		{"A: select avg(n) from t", "[[10.0000]]", ""},
		{indexed + "n = 19/2 for update", "[]", "a fraction is the key"},
		{indexed + "id = 19/2 for update", "[]", ""},
		{indexed + "id in (1.5, 3) for update", "[]", "an IN list mixes"},
		{"create table u (a int /*!80000 not null */); A: select * from u", "[]", "the schema was loaded with the comment /*!80000 … */, which MariaDB"},
		{mysql + "create table u (a int /*!80000 not null */); A: select * from u", "[]", ""},
		{"/*!80000 set @a = 1 */; /*!99999 drop table t */; A: select n from t", "[[10]]", ""},
		{"A: select cast(n as year) from t", "f:2:21: a cast to YEAR", "is not supported"}, // MySQL: 2010
	} {
		note, ok := strings.CutPrefix(outcomeOf(t, "innodb", c.script), c.want+" ")
		if !ok || !strings.Contains(note, c.note) || c.note == "" && note != "" {
			t.Errorf("%s: got %q, want %s and the note %q", c.script, note, c.want, c.note)
		}
	}
}
