package cli

import (
	"strings"
	"testing"
)

// shortRun returns the output of simulate run for short runs.
func shortRun(flags string) (stdout, stderr string) {
	stdout, stderr, _ = command(shared, "", strings.Fields("run --replication quorum --warmup 500ms "+flags)...)
	return stdout, stderr
}

func TestAGivenSkewComesFirst(t *testing.T) {
	const runs = "--protocol 2pl,to --requests 100 "
	zipfianFirst := func(text string) bool { return strings.Index(text, "zipfian") < strings.Index(text, "uniform") }
	text, _ := shortRun(runs + "--distribution uniform,zipfian --theta 0.9")
	stored, _ := shortRun(runs + "--distribution uniform,zipfian --theta 0.9 --format json")
	report, _, _ := command(nil, stored, "report", "-")
	byDefault, _ := shortRun(runs)
	if !zipfianFirst(text) || !zipfianFirst(report) || zipfianFirst(stored) || zipfianFirst(byDefault) {
		t.Errorf("want Zipfian keys first only in the first two, and not in JSON:\n%s%s%s", text, report, byDefault)
	}
	longestBar := func(title string) int {
		_, rows, _ := strings.Cut(text, title+"\n")
		best, _, _ := strings.Cut(rows, "\n")
		return strings.Count(best, "█")
	}
	if n := longestBar("(theta 0.9)"); n == 0 || n != longestBar("uniform keys") {
		t.Errorf("want a full bar in each configuration:\n%s", text)
	}
}

func TestOverloadIsDescribedInItsOwnTerms(t *testing.T) {
	for _, c := range []struct{ flags, want, not string }{
		{"--rate 3000 --max-open 30 --requests 500", "of its requests at --max-open", "abandoned"},
		{"--rate 100 --fault none --fault surge=3:clients@1s+1s --duration 3s", "no faults", "lost"},
		{"--deadline 12ms --requests 50 --until p99>1us", "goodput", "throughput"},
	} {
		text, _ := shortRun("--protocol 2pl --distribution uniform " + c.flags)
		if text = oneLine(text); !strings.Contains(text, c.want) || strings.Contains(text, c.not) {
			t.Errorf("%s: want %q and not %q in %s", c.flags, c.want, c.not, text)
		}
	}
}
