package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/sim"
	"interleave/sim/stepwise"
)

const (
	allSystems = "spanner,percolator,tidb,cockroach,foundationdb,etcd"
	// readSkewFile must commit both transactions under every system, and T1 must see neither of T2's writes.
	readSkewFile = "# simulate schedule --file systems-schedule.txt --protocol foundationdb\nm=1 n=1; r1(m) w2(m=2) w2(n=2) c2 r1(n) c1\n"
)

func TestScheduleUnderSystemsJSON(t *testing.T) {
	out, errs, code := command(sim.Run, readSkewFile, "schedule", "--file", "-", "--protocol", allSystems, "--format", "json")
	var doc struct{ Runs []stepwise.Result }
	if err := json.Unmarshal([]byte(out), &doc); err != nil || code != 0 || len(doc.Runs) != 6 {
		t.Fatalf("exit %d, %v:\n%s%s", code, err, errs, out)
	}
	for _, r := range doc.Runs {
		var got []string
		for _, s := range r.Steps {
			for _, read := range s.Reads {
				if got = append(got, read.String()); s.Why == "" {
					t.Errorf("%s: %s has no explanation", r.Protocol, s.Op)
				}
			}
		}
		for _, txn := range r.Transactions {
			got = append(got, txn.Outcome)
		}
		if want := "m=1 n=1 committed committed"; strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", r.Protocol, got, want)
		}
	}
}

func TestScheduleUnderSystems(t *testing.T) {
	const lostUpdate = "x=10; r1(x) r2(x) w1(x=x+1) w2(x=x+2) c1 c2"
	for _, c := range []struct {
		text, flags string
		code        int
		want        string
	}{
		{lostUpdate, "--protocol 2pl,TiDB", 0, "tidb T2 for T1 (x) – x=12 read-committed"},
		{lostUpdate, "--protocol tidb,etcd --param statement-retry=false", 0, "T2 (write-conflict) x=11"},
		{lostUpdate, "--protocol etcd --retry", 0, "final values x=13"},
		{lostUpdate, "--protocol percolator --explain", 0, "sends prewrite"},
		{lostUpdate, "--protocol cockroach --param push-delay=soon", 2, "push-delay"},
		{"s1(p) w1(x) rb1(p) c1", "--protocol spanner", 2, "spanner has no savepoints"},
		{lockRequests, "--protocol tidb", 2, "cannot run a locking exercise"},
		{"create table t (id int primary key); A: select * from t;", "--protocol tidb", 2, "cannot execute SQL sessions"},
	} {
		out, errs, code := command(sim.Run, c.text, append([]string{"schedule", "--file", "-"}, strings.Fields(c.flags)...)...)
		if code != c.code || !strings.Contains(strings.Join(strings.Fields(errs+out), " "), c.want) {
			t.Errorf("%s %s: exit %d, want %d and %q:\n%s%s", c.text, c.flags, code, c.code, c.want, errs, out)
		}
	}
}

func TestScheduleUnderSystemsDiagrams(t *testing.T) {
	dir := t.TempDir()
	if _, errs, code := command(sim.Run, "", "schedule", "u1(x) u2(y) u1(y) u2(x)", "--protocol", "tidb", "--svg", dir); code != 0 {
		t.Fatalf("exit %d: %s", code, errs)
	}
	for _, name := range []string{"tidb-timeline.svg", "tidb-waits.svg", "tidb-precedence.svg"} {
		if svg, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(svg), "T1") {
			t.Errorf("%s does not show T1: %v", name, err)
		}
	}
}
