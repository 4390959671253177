package cli

import (
	"os"
	"strings"
	"testing"

	"interleave/sim"
)

// A hot row with a long queue makes every request late, and starves none.
const fairQueue = "--protocol 2pl --distribution uniform --keys 1 --ops 1 --read 0 --rmw 1 --replication quorum --warmup 0s --requests 300 "

func TestOverloadMeetsNoBoundOnStarvation(t *testing.T) {
	for _, c := range []struct {
		args, want string
		code       int
	}{
		{"--clients 60", "Overloaded: 2pl", 0},
		{"--clients 4 --require starved<1%", "met starved < 1%", 0},
		{"--clients 60 --require starved<100%", "2pl: 0%, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved_count=0", "2pl: 0, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved_worst<1%", "2pl: 0%, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved<100% --starvation-rule late", "INCONCLUSIVE starved < 100%", 3},
		{"--clients 60 --require starved<=100% --starvation-rule late --extend both", "met starved <= 100%", 0},
		{"--clients 4 --until starved>1%", "overloaded (", 0},
	} {
		out, errs, code := command(sim.Run, "", strings.Fields("run "+fairQueue+c.args)...)
		if text := strings.Join(strings.Fields(out+errs), " "); code != c.code || !strings.Contains(text, c.want) {
			t.Errorf("%s: exit %d, want %d and %q in:\n%s%s", c.args, code, c.code, c.want, out, errs)
		}
	}
}

func TestRulesOfStarvationAreNeverCompared(t *testing.T) {
	t.Chdir(t.TempDir())
	for file, args := range map[string]string{"new.json": "", "old.json": "--starvation-rule late"} {
		out, errs, code := command(sim.Run, "", strings.Fields("run "+fairQueue+"--clients 60 --format json "+args)...)
		if err := os.WriteFile(file, []byte(out), 0o600); code != 0 || err != nil {
			t.Fatalf("exit %d, %v: %s", code, err, errs)
		}
	}
	for args, want := range map[string]string{
		"compare new.json old.json":                 "identical to the baseline",
		"report new.json old.json":                  "their starved shares are not comparable",
		"report new.json old.json --metric starved": "Ranked by late share",
	} {
		out, errs, code := command(sim.Run, "", strings.Fields(args)...)
		if code != 0 || !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s: exit %d, want %q in:\n%s%s", args, code, want, out, errs)
		}
	}
}
