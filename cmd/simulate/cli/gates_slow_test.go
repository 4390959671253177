//go:build slow

package cli

import (
	"regexp"
	"strings"
	"testing"
)

// Runs of this length cannot show that the clients are never served, so neither direction passes.
func TestShortRunsWithWaitingClientsAreNotComparable(t *testing.T) {
	const line = uniformKeys + "--protocol occ --clients 12 --mpl 4 --seed 1..3 --duration 2s --admission-order "
	sides := []string{savedRuns(t, line+"lifo"), savedRuns(t, line+"fifo")}
	for i := range sides {
		wantOutput(t, "compare "+sides[i]+" "+sides[1-i], exitInconclusive, "understates its mean latency")
	}
}

func TestEveryProtocolHasARow(t *testing.T) {
	path := savedRuns(t, skewed+"--protocol all --theta 0.9 --clients 8 --requests 100 --warmup 50ms")
	o := &outputs{path: path, file: resultFile(t, fileText(t, path))}
	out, _, _ := command(shared, "", "report", o.path)
	for _, r := range o.file.Runs {
		if !regexp.MustCompile(`(?m)^` + r.Protocol() + `( \(.*\))?\s+~?[\d,.]+/s `).MatchString(out) {
			t.Errorf("%s has no row in:\n%s", r.Protocol(), out)
		}
	}
	if strings.Contains(out, "--commit two-phase") || strings.Contains(out, "bottleneck:") || !strings.Contains(out, "notes on single protocols") {
		t.Errorf("want few notes, and no advice that the leader refuses:\n%s", out)
	}
	if refused := o.refusedSuggestions(); refused != nil {
		t.Error(refused)
	}
}

func TestAdviceOnSeedsKeepsTheMetricOfAReport(t *testing.T) {
	runs := savedRuns(t, "run --replication quorum --protocol 2pl,to --distribution zipfian --theta 0.3,0.9 --read 0.5,0.95 --ops 3 --clients 8 --requests 1000 --seed 1..3")
	wantOutput(t, "report "+runs+" --metric p99", exitOK, "--seed auto --metric p99 adds seeds")
}
