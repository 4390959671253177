package sim_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

func notesReconnaissance(r *reports.Result) bool {
	return strings.Contains(strings.Join(r.Notes, "\n"), "(reconnaissance)")
}

// runStatements runs ten transactions of the statements, in which :k is a key of the tables. A page takes 5 ms to read.
func runStatements(t *testing.T, protocol, statements string) *reports.Result {
	t.Helper()
	file := func(text string) string {
		name := filepath.Join(t.TempDir(), "test.sql")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	schema := file(`create table t (id int primary key, n int, indexed int); create index on t (indexed);
		create table parent (id int primary key, n int); create table child (id int primary key, p int references parent (id));
		insert into t select i, i, i from generate_series(1, 50) i; insert into parent select i, i from generate_series(1, 50) i;`)
	script := file("\\set k random(1, 50)\nbegin;\n" + statements + "\ncommit;")
	r := runOne(t, specOf(t, "protocol="+protocol, "sql="+script, "schema="+schema, "replication=none", "clients=1", "requests=10", "warmup=0s", "page-io=5ms", "data-disks=0")[0])
	mustBeOK(t, r)
	return r
}

const upsert = "insert into parent values (:k, 1) on conflict (id) do update set "

func TestAStatementReadsItsPageOnce(t *testing.T) {
	for i, statement := range []string{
		"select n from parent where id = :k;",
		"select n from parent where id = :k and n > 0 for update;",
		"update parent set n = n + 1 where id = :k and n > 0;",
		upsert + "n = parent.n + 1;",
	} {
		for j, protocol := range []string{"2pl", "2pl-ordered", "calvin", "occ", "si", "postgres", "innodb"} {
			if !suite.Samples(t, 2, i, j) {
				continue
			}
			if got := meanPart(runStatements(t, protocol, statement), wire.PartDataDisk); got != 5*time.Millisecond {
				t.Errorf("%s: %s takes %v at the data disk, want 5ms", protocol, statement, got)
			}
		}
	}
}

func TestReconnaissanceOfSQL(t *testing.T) {
	const read = "select n from t where id = :k"
	for statements, needed := range map[string]bool{
		read + ";":                              false,
		"update t set n = n + 1 where id = :k;": false,
		read + " \\gset\nupdate t set n = :n + 1 where id = :k;": false,
		"select * from t a, t b where a.id = :k and b.id = 1;":   false,
		upsert + "n = 2;": false,

		read + " \\gset\n\\set j :n + 0\nupdate t set n = 1 where id = :j;":      true,
		read + " \\gset\n\\if :n > 9\nupdate t set n = 1 where id = 1;\n\\endif": true,
		"select * from t a, t b where a.id = :k and b.id = a.n;":                 true,
		"select n from t where id = (" + read + ");":                             true,
		"select n from t where indexed = :k;":                                    true,
		"update t set indexed = indexed + 1 where id = :k;":                      true,
		upsert + "id = :k;":            true,
		"delete from t where id = :k;": true,
	} {
		for _, protocol := range []string{"2pl-ordered", "calvin"} {
			if r := runStatements(t, protocol, statements); notesReconnaissance(r) != needed {
				t.Errorf("%s: %s: notes %q, want reconnaissance: %v", protocol, statements, r.Notes, needed)
			}
		}
	}
}

func TestReconnaissanceOfWorkloads(t *testing.T) {
	for workload, needed := range map[string]bool{"smallbank": false, "tpcc": true} {
		r := runFaulty(t, "protocol=calvin replication=none clients=2 requests=20 warmup=0s starvation-after=1s workload="+workload)
		mustBeOK(t, r)
		if notesReconnaissance(r) != needed {
			t.Errorf("%s: notes %q, want reconnaissance: %v", workload, r.Notes, needed)
		}
	}
}
