package cli

import (
	"os"
	"strings"
	"testing"

	"interleave/sim"
)

// TestCompareResults: a nightly job passes while nothing has changed, and fails when a
// run has become slower.
func TestCompareResults(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, args := range map[string]string{"old": "", "same": "", "slower": "--fsync 2ms"} {
		line := "run --protocol 2pl --distribution uniform --replication quorum --requests 500 --format json " + args
		out, errs, code := command(sim.Run, "", strings.Fields(line)...)
		if code != exitOK {
			t.Fatal(errs)
		}
		if err := os.WriteFile(name, []byte(out), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]struct {
		code int
		text string
	}{
		"old same":                     {exitOK, "1 run, identical to the baseline\n"},
		"old same --exact":             {exitOK, ""},
		"old slower":                   {exitFailed, "REGRESSION  2pl under uniform keys: throughput, mean latency\n  Mean latency +2"},
		"slower old":                   {exitOK, "No statistically significant regression"},
		"slower old --exact":           {exitFailed, "improvement"},
		"--exact slower old":           {exitFailed, "--exact: the results are not identical to the baseline"},
		"old slower --format markdown": {exitFailed, "**REGRESSION** 2pl under uniform keys: throughput, mean latency\n"},
		"old slower --format junit":    {exitFailed, `<failure message="REGRESSION: throughput, mean latency" type="WORSE">`},
		"old slower --tolerance 10000": {exitBadInput, "tolerance: \"10000\" is not allowed: want a percentage from 0 to 1000"},
		"old slower --tolerance 1000":  {exitOK, "BELOW TOLERANCE"},
	} {
		out, errs, code := command(sim.Run, "", strings.Fields("compare "+line)...)
		if code != want.code || !strings.Contains(out+errs, want.text) {
			t.Errorf("compare %s: exit %d, want %d and %q:\n%s%s", line, code, want.code, want.text, out, errs)
		}
	}
}
