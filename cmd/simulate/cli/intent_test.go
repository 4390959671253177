package cli

import (
	"os"
	"strings"
	"testing"

	"interleave/internal/base/shell"
	"interleave/internal/testutil/platform"
)

// firstCommands are refused, except for the last, and each is answered with the command that was meant. They run in
// the directory of writeFirstFiles.
var firstCommands = []struct{ typed, meant string }{
	{"compare 2pl occ", "run --protocol 2pl,occ"},
	{"compare spanner vs cockroachdb tpc-c --clients 4", "run --clients 4 --protocol spanner,cockroach --workload tpcc"},
	{"compare --protocol 2pl,occ", "run --protocol 2pl,occ"},
	{"2pl", "run --protocol 2pl"},
	{"NO_WAIT zipf", "run --protocol 2pl-nowait --distribution zipfian"},
	{"smallbank", "run --workload smallbank"},
	{"starvation", "run --spec starvation"},
	{"write-skew", "lab write-skew"},
	{"p99", "run --metric p99"},
	{"protocols", "list protocols"},
	{"pinned.yaml", "run --spec pinned.yaml"},
	{"stored", "report stored"},
	{"exercise.txt", "schedule --file exercise.txt"},
	{"'r1(x)' 'w2(x)' c1 c2", "schedule 'r1(x) w2(x) c1 c2'"},
	{"'r1(x) w2(x)'", "schedule 'r1(x) w2(x)'"},
	{"plot", "run --figures figures"},
	{"chart stored", "report stored --figures figures"},
	{"bench tpcc", "run --workload tpcc"},
	{"diff", "compare --help"},
	{"diff stored stored", "compare stored stored"},
	{"diff 2pl occ", "run --protocol 2pl,occ"},
	{"show 2pl", "list protocols 2pl"},
	{"rnu 2pl", "run --protocol 2pl"},
	{"tune 2pl occ", "tune --protocol 2pl,occ"},
	{"explain calvin", "explain --protocol calvin"},
	{"report 2pl", "run --protocol 2pl"},
	{"report stored p99", "report stored --metric p99"},
	{"report stored --follow worst", "run --spec stored/spec.yaml --follow worst"},
	{"nightly pinned.yaml", "nightly --spec pinned.yaml"},
	{"schedule 2pl 'r1(x) w2(x)'", "schedule 'r1(x) w2(x)' --protocol 2pl"},
	{"run --protocol 2pl, occ", "run --protocol '2pl, occ'"},
	{"run clients=8", "run --clients 8"},
	{"list tpcc", "list workloads tpcc"},
	{"lab deadlock", "lab deadlock-prevention"},
	{"lab write skew", "lab write-skew"},
	{"lab starvation", "lab lock-queue"},
	{"lab recovery", "lab crash"},
	{"report stored --metric starvation", "report stored --metric starved"},
	{"report stored --require 'aborts < 99%'", "report stored --require 'abort_ratio < 99%'"},
	{"run --metric p99_latency", "run --metric p99"},
	{"tune --minimize tail", "tune --minimize p99"},
	{"run --theta 0..1,2:0,3", "run --theta 0..1.2:0.3"},
	{"run --keys 1,500", "run --keys 1500"},
	{"compare stored stored --tolerance 2,5%", "compare stored stored --tolerance 2.5%"},
	{"run --theta 0,5 --print-spec", "run --theta 0.5 --print-spec"},
}

func writeFirstFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"pinned.yaml":  "version: 0.5.0\nprotocol: 2pl\ndistribution: uniform\nreplication: quorum\nrequests: 20\nwarmup: 0s\n",
		"exercise.txt": "r1(x) w2(x) c1 c2\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	stdoutOf(t, "run", "--spec", "pinned.yaml", "--out", "stored")
}

func TestFirstCommandsGetTheIntendedOne(t *testing.T) {
	writeFirstFiles(t)
	for i, c := range firstCommands {
		want := exitBadInput
		if i == len(firstCommands)-1 {
			want = exitOK
		}
		_, errs, code := command(panics, "", words(t, c.typed)...)
		if code != want || !platform.Contains(errs, "\n  simulate "+shell.Requote(c.meant)+"\n") {
			t.Errorf("%s: exit %d, want %d and simulate %s:\n%s", c.typed, code, want, c.meant, errs)
		}
	}
}

func TestNoGuessWithoutGrounds(t *testing.T) {
	writeFirstFiles(t)
	for _, typed := range []string{
		"xyzzy", "lab xyzzy", "compare old.json new.json", "compare before after", "compare stored 2pl", "schedule 2pl",
		"run --clients 1,2 --protocol 3pl", // The commas are not the cause.
		"availability",                     // The default runs have no faults.
	} {
		if _, errs, code := command(panics, "", words(t, typed)...); code != exitBadInput || strings.Contains(errs, "Did you mean") {
			t.Errorf("%s: exit %d: %s", typed, code, errs)
		}
	}
}

// wantGuesses checks all the commands that are suggested for a refused line.
func wantGuesses(t *testing.T, typed string, want ...string) {
	t.Helper()
	_, errs, code := command(panics, "", words(t, typed)...)
	_, got, _ := strings.Cut(strings.TrimSuffix(errs, "\n"), "Did you mean:")
	expected := ""
	for _, line := range want {
		expected += "\n  simulate " + shell.Requote(line)
	}
	if code != exitBadInput || got != expected {
		t.Errorf("%s: exit %d, want the suggestions %q:\n%s", typed, code, want, errs)
	}
}
