package sim_test

import (
	"strings"
	"testing"

	"interleave/sim"
)

// InnoDB must use the index on a string column if the column is compared with a variable that holds a string. If the
// variable holds a number, InnoDB must scan the table, because different strings convert to the same number.
func TestSQLStringComparedWithVariable(t *testing.T) {
	const schema = "create table c (code varchar(9) primary key, n int); insert into c values ('07', 0), ('7', 0), ('8', 0);" +
		"create table o (id int primary key); insert into o values (7);"
	for condition, scans := range map[string]bool{
		"code = :text":                       false,
		"code = ':k'":                        false,
		"code = :k":                          true,
		"code in (:text, :k)":                true,
		"code = :k or code = '0'":            true,
		"code between :text and :k":          true,
		"code in (select :k from o)":         true,
		"code between :text and :text":       false,
		"code = (select id + :k - 7 from o)": true,
	} {
		for _, query := range []string{"update c set n = n + 1 where ", "select n from o left join c on "} {
			withFiles(t, map[string]string{"s.sql": schema, "w.sql": "\\set k 7\nselect '7' as text \\gset\n" + query + condition + ";"})
			// A comparison with the number 7 matches both of the strings '07' and '7'.
			invariant := "select (select n from c where code = '07') = 0"
			if scans {
				invariant = "select count(distinct n) = 1 from c where code < '8'"
			}
			r := runWith(t, "sql=w.sql", "schema=s.sql", "protocol=innodb", "replication=none", "clients=1", "warmup=0s", "requests=3", "holds="+invariant)
			scanned := false
			for _, p := range r.AccessPaths {
				scanned = scanned || p.Table == "c" && p.Method == "sequential scan"
			}
			if scanned != scans || r.Why != "" || r.Committed == 0 {
				t.Errorf("%s%s: sequential scan %v, want %v; %d committed %s", query, condition, scanned, scans, r.Committed, r.Why)
			}
		}
	}
}

// MySQL compares a number with an enum value's position, or with a date's digits. The simulator does not model these
// comparisons, and must reject them.
func TestSQLEnumComparedWithVariable(t *testing.T) {
	const schema = "create table t (id int primary key, e enum('2', '1'), indexed enum('2', '1'), d date, b varbinary(4), key (indexed));" +
		"insert into t values (1, '1', '1', '2024-01-02', '1');"
	for condition, refused := range map[string]bool{
		"e = :k": true, ":k <=> e": true, "nullif(e, :k) is null": true, "indexed = :k + 5": true, "indexed in ('2', :k)": true,
		"d > :k": true, "b = :k": true, "e in (select :k from t)": true, ":k in (select e from t)": true,
		"e = ':k'": false, "indexed = :text": false, "e in (select :text from t)": false,
	} {
		withFiles(t, map[string]string{"s.sql": schema, "w.sql": "\\set k 1\nselect '1' as text \\gset\nselect id from t where " + condition + ";"})
		run := specOf(t, "sql=w.sql", "schema=s.sql", "protocol=innodb", "replication=none", "clients=1", "warmup=0s", "requests=3")[0]
		_, err := sim.Run(t.Context(), run, sim.WithShortPilot(sim.Options{}))
		if (err != nil) != refused || refused && !strings.Contains(err.Error(), "with a number is not supported") {
			t.Errorf("%s: error %v, want refused %v", condition, err, refused)
		}
	}
}
