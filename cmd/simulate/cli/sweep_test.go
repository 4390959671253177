package cli

import (
	"strings"
	"testing"

	"interleave/sim"
)

func TestSweepOfParameterWithoutEffect(t *testing.T) {
	const short = "run --distribution=uniform --replication=quorum --clients=2 --requests=2 --warmup=0s --jobs=1 "
	const timeouts, readOnly = "--protocol=2pl-timeout --param=lock-timeout=1ms,10ms", "this workload; it needs a workload that writes"
	for _, c := range []struct{ flags, values, reason string }{
		{"--mix=c " + timeouts, "1ms 10ms", readOnly},
		{"--mix=a,c " + timeouts, "1ms 1ms 10ms 10ms", "this workload"},
		{"--protocol=cockroach --param=one-phase=true --param=pipelining=true,false", "true false", "one-phase=true; it needs one-phase=false"},
		{"--protocol=2pl --read=1 --param=detect=interval --param=detect-interval=1ms,10ms", "1ms 10ms", readOnly},
	} {
		swept := c.flags[strings.LastIndex(c.flags, "--param=")+len("--param="):]
		args := append(strings.Fields(short+c.flags), "--format=csv-wide", "--out", t.TempDir(), "--spec=-")
		for range 2 { // The second command finds the directory of the first.
			out, errs, code := command(sim.Run, "figures: none", args...)
			var values []string
			_, further, _ := strings.Cut(splitLines(out)[0], ",outcome")
			for _, row := range splitLines(out)[1:] {
				cells := strings.Split(row, ",")
				values = append(values, cells[len(cells)-strings.Count(further, ",")-2]) // the column before the outcome
			}
			if code != exitOK || strings.Join(values, " ") != c.values {
				t.Errorf("%s: exit %d and rows with %q, want %s: %s", c.flags, code, values, c.values, errs)
			}
			if subject := swept + " has no effect with "; strings.Count(errs, subject) != 1 || !strings.Contains(errs, subject+c.reason+"\n") {
				t.Errorf("%s: want one note with the reason %q: %s", c.flags, c.reason, errs)
			}
		}
	}
}
