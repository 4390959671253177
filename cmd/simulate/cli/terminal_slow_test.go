//go:build slow

package cli

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/sim"
)

// TestLinesFitTheScreen runs every kind of output for people. Only commands to paste, and single
// words, may be longer than a line.
func TestLinesFitTheScreen(t *testing.T) {
	t.Chdir(t.TempDir())
	quick := " --jobs 1 " + strings.Join(small, " ")
	skewed := quick + " --distribution zipfian --theta 1.2"
	classes := "--workload-param classes=short:9:ops=4;a-class-of-some-length:1:ops=20"
	commands := []string{
		"run" + quick, "run --protocol all" + quick, "run --protocol all" + skewed,
		"run --protocol 2pl,occ,si --clients 2,4,8 --keys 50,100,200,400" + " --replication none --requests 60 --jobs 1",
		"run --protocol 2pl-woundwait --cpus 1,2 --mpl 2,4 --shards 1,2" + skewed,
		"run --protocol 2pl,2pl-woundwait --seed 1..3 --details" + skewed,
		"run --protocol 2pl-basic,occ-parallel --details " + classes + skewed,
		"run --protocol to,mvto --timestamps clock --clock-skew 10ms --details" + quick,
		"run --protocol to --timestamps oracle --loss 0,0.1 --details" + quick,
		"run --protocol 2pl --param 2pl.victim=oldest --param 2pl.victim=fewest-locks --details" + skewed,
		"run --workload two-transfers --protocol 2pl --param 2pl.detect=off",
		"run --workload two-transfers --protocol 2pl --param 2pl.detect=off --details",
		"run --protocol 2pl,si --history h.jsonl" + skewed,
		"run --protocol occ --follow worst" + skewed,
		"check h-01-2pl-zipfian-1.2.jsonl", "check h-02-si-zipfian-1.2.jsonl --level strict-serializable",
		"compare old.json new.json", "compare old.json old.json",
		"verify --runs 2 --protocol 2pl,2pl-woundwait --clients 3,4 --replication none --requests 60 --keys 50 --mpl 2,3",
		"schedule 'x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c1 c2'",
		"schedule 'w1(x=100000) w2(y=100000) r3(x) r4(y) r5(z) w3(y=x+1000) w4(x=y+1000) w5(z=z+1000) w1(z=100000)' --protocol all --explain --retry",
		"schedule --protocol 2pl,si '" + strings.Repeat("r1(x) r2(y) r3(z) w4(x) ", 12) + "w1(y) w2(x)'",
		"list", "help",
	}
	for _, l := range listings {
		commands = append(commands, "list "+l.name)
		for _, i := range l.items() {
			commands = append(commands, "list "+l.name+" "+i.name)
		}
	}
	for _, c := range newRootCommand(&environment{}).Commands() {
		if !c.Hidden {
			commands = append(commands, c.Name()+" --help")
		}
	}
	for file, more := range map[string]string{"old.json": "--fsync 1ms", "new.json": "--fsync 2ms"} {
		out, errs, _ := command(sim.Run, "", strings.Fields("run --protocol 2pl-woundwait,occ --format json "+more+skewed)...)
		if err := os.WriteFile(file, []byte(out), 0o600); err != nil || errs != "" {
			t.Fatal(err, errs)
		}
	}
	for _, width := range []int{reports.Width, 120} {
		t.Setenv("COLUMNS", strconv.Itoa(width))
		for _, line := range commands {
			if width > reports.Width && !strings.Contains(line, "--details") && !strings.Contains(line, "json") {
				continue // what takes no more room
			}
			out, errs, code := command(sim.Run, "", words(t, line)...)
			if code == exitBadInput || out == "" {
				t.Errorf("%s: exit %d: %s", line, code, errs)
			}
			for l := range strings.Lines(out) {
				l = strings.TrimSuffix(l, "\n")
				paste := strings.Contains(l, ": simulate run ") || !strings.Contains(strings.TrimSpace(l), " ")
				if n := layout.Width(l); n > width && !paste {
					t.Errorf("%s: %d columns, want %d: %s", line, n, width, l)
				}
				if strings.Contains(l, "\x1b") {
					t.Errorf("%s: a colour in what is no terminal: %q", line, l)
				}
			}
		}
	}
}
