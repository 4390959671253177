package cli

import (
	"strings"
	"testing"

	"interleave/sim"
	"interleave/sim/spec"
)

func TestTypedCommands(t *testing.T) {
	const abortedRead = `
{"install":1,"writes":[[0,1,0]]}
{"abort":1}
{"commit":2,"reads":[[0,1]]}
{"records":3}`
	for _, c := range []struct {
		args, stdin, want string
		code              int
	}{
		{"–seed 7 −−protocol=2PL —print-spec --format JSON", "", "\nprotocol: 2pl ", 0},
		{"--spec - --print-spec", "\xff\xfes\x00e\x00e\x00d\x00:\x00 \x007\x00\r\x00\n\x00", "\nseed: 7 ", 0},
		{"--print-spec=yes", "", "\nversion: ", 0},
		{"--pipeline TRUE", "", "needs an equals sign, as in --pipeline=TRUE", 2},
		{"--spec absent.yaml --spec - --print-spec", "seed: 7", `--spec is repeated: only the last value, "-", is used`, 0},
		{"run --history a --history b --print-spec", "", `--history is repeated: only the last value, "b"`, 0},
		{"--print-spec --until p99>5ms", "", "--until has no effect with --print-spec", 0},
		{"schedule r1(x) --protocol 2pl --protocol occ", "", `--protocol is repeated: only the last value, "occ"`, 0},
		{"schedule r1(x) --protocol 2pl --param victim=oldest --param victim=youngest", "", `"youngest" replaces "oldest"`, 0},
		{"schedule r1(x)w2(X) --protocol 2pl", "", "note: X and x are different items", 0},
		{"schedule doc.go", "", "want --file doc.go", 2},
		{"check -", `{"history":1,"level":"Read Committed"}` + oneCommit, "guaranteed read-committed", 0},
		{"check -", `{"history":1}` + abortedRead, "guaranteed serializable", 1},
		{"check -", `{"history":1,"level":"none"}` + abortedRead, "use --level to require one", 0},
		{"check -", `{"history":1,"level":"SERIALIZABLE"}` + abortedRead, "FAILED", 1},
		{"list Protocols 2PL", "", "victim", 0},
		{"schedule r1(x)r2(x)w1(x)w2(x) --protocol 2PL --param 2PL.Victim=OLDEST", "", "r2(x) a1", 0},
		{"--defaults 0.1.0 --print-spec", "", "\n#keys: 10000 ", 0},
		{"--rate 1,000 --print-spec", "", "1,000 is read as 2 values (1 and 0), not as 1000", 0},
		{"--print-link --until p99>5ms", "", "cannot be used with --until", 2},
		{"--print-link --link protocol=occ&goal=throughput>1 --replication none --clients 1 --keys 20 --requests 1 --warmup 0s --seed 1..51 --jobs 1", "", "the web UI will reject this link", 0},
		{"--link command=tune&budget=40&protocol=occ --print-spec", "", "simulate tune --link repeats its experiment", 0},
		{"tune --link command=tune&budget=7&protocol=occ", "", "budget: 7 is too small", 2},
		{"tune --link command=tune&budget=40&protocol=occ --budget 8", "", "budget: 8 is too small", 2},
		{"--workload cmsc624 --workload-param txn-time=5", "", "want a duration from 1µs to 1m, or mixed", 2},
		{"--print-link --fixes", "", "cannot be used with --fixes", 2},
		{"--print-link --follow worst", "", "cannot be used with --follow", 2},
		{"--link protocol=2pl&replication=none&requests=1&version=9%0Asolved&digest=00", "", `version "9\nsolved"`, 0},
		{"--link rate=1,000 --print-spec", "", "1,000 is read as 2 values", 0},
		{"--link crash=n1@300ms+2s --print-spec", "", "in a link, write + as %2B", 2},
		{"--link crash=n1@300ms%2B2s --print-spec", "", `crash: "n1@300ms+2s"`, 0},
		{"--spec -", `"\e[2J": 1`, `\x1b[2J`, 2},
	} {
		out, errs, code := command(sim.Run, c.stdin, strings.Fields(c.args)...)
		if code != c.code || !strings.Contains(out+errs, c.want) {
			t.Errorf("%s: exit %d, want %d and %q:\n%s%s", c.args, code, c.code, c.want, out, errs)
		}
	}
}

func TestSpecsKnowThisRelease(t *testing.T) {
	s := spec.New()
	if err := s.Set("version", sim.Version); err != nil || !s.AtDefault("version") {
		t.Errorf("%s is not the last release in sim/spec/version.go: %v", sim.Version, err)
	}
}

func TestSQLLimitDuringARunIsBadInput(t *testing.T) {
	const file = `sql-files: "==== a.sql\n\\set n 1000000000\nselect count(*) from generate_series(1, :n) i;\n"` + "\nsql: a.sql"
	_, errs, code := command(sim.Run, file, strings.Fields("--spec - --protocol 2pl --clients 1 --requests 1 --warmup 0s")...)
	if code != exitBadInput || !strings.Contains(errs, "limit of 10000000 rows") {
		t.Errorf("exit %d: %s", code, errs)
	}
}
