//go:build slow

package extended_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/analysis/rank"
	"interleave/reports/result"
)

// wantSameAnswer stores the runs of a command, and reports them without the protocol's file. It returns the summary, up to
// the hints, which depend on the command.
func (p program) wantSameAnswer(run, dir string) string {
	p.t.Helper()
	const hints = "All tables:"
	summary, _, _ := strings.Cut(p.run(0, words(run+" --jobs 1 --charts throughput --out "+dir)), hints)
	reported, _, _ := strings.Cut(p.run(0, words("report "+dir)), hints)
	if diff := cmp.Diff(summary, reported); diff != "" {
		p.t.Errorf("%s (-run +report):\n%s", run, diff)
	}
	return summary
}

// The file cannot buffer its writes, so cockroach's buffering is no setting that the user could make equal.
func TestReportKnowsTheTraitsOfAProtocolInAFile(t *testing.T) {
	t.Parallel()
	p := withStarter(t, `, writes="deferrable"`, "")
	summary := p.wantSameAnswer("run --replication quorum --protocol ./mine.py,cockroach --distribution uniform --requests 600 --clients 8", "o")
	if !isBest(summary, "cockroach") {
		t.Errorf("want cockroach to be best in\n%s", summary)
	}
}

// A given number of clients is a part of the system, even if it is the default. It therefore withholds no lead.
func TestGivenDefaultClientsLeaveAWinner(t *testing.T) {
	t.Parallel()
	p := program{t, t.TempDir(), ""}
	summary := p.wantSameAnswer("run --replication quorum --protocol spanner,cockroach --distribution uniform --rate 1800 --metric p99 --seed 1..3 --requests 1000 --clients 24", "o")
	if !isBest(summary, "cockroach") {
		t.Errorf("want cockroach to be best in\n%s", summary)
	}
}

func isBest(summary, protocol string) bool {
	return slices.ContainsFunc(strings.Split(summary, "\n"), func(line string) bool {
		cells := strings.Fields(line)
		return len(cells) > 0 && cells[0] == protocol && slices.Contains(cells, "best")
	})
}

// partlyUsed has flags that some protocols use, with a protocol that does and one that does not.
var partlyUsed = []struct{ flag, user, other string }{
	{"--log-writes async", "2pl", "janus"},
	{"--log-writes async", "foundationdb", "tapir"},
	{"--leader-sync parallel", "bamboo", "janus"},
	{"--rpcs-in-flight 1", "cockroach", "tapir"},
	{"--cpu-sequence 20us", "calvin", "occ"},
	{"--admission idle-cpu", "aria", "cockroach"},
	{"--retry-buffer 2", "occ", "spanner"},
	{"--clock-skew 1ms", "spanner", "2pl-basic"},
}

// givenDefaults are flags whose values are the defaults.
var givenDefaults = []string{"--clients 24", "--shards 3", "--backoff-max 100ms", "--starvation-attempts 10", "--ops 10", "--cpus 4", "--leaders any"}

func TestDrawnCommandsHaveOneAnswer(t *testing.T) {
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			draw := rand.New(rand.NewPCG(seed, 0))
			declarations := []string{starterDeclarations, `timestamps="per-request", reads="locked"`}
			p := withStarter(t, starterDeclarations, declarations[draw.IntN(len(declarations))])
			c := partlyUsed[draw.IntN(len(partlyUsed))]
			run := fmt.Sprintf("run --replication quorum --protocol ./mine.py,%s,%s --distribution uniform --requests 200 --warmup 20ms --seed %d", c.user, c.other, seed+1)
			for _, flag := range givenDefaults {
				if draw.IntN(2) == 0 {
					run += " " + flag
				}
			}
			p.wantSameAnswer(run+" "+c.flag, "o")

			with, without := p.results("report o"), p.results(run+" --jobs 1")
			for _, flag := range strings.Fields(run) {
				if name, isFlag := strings.CutPrefix(flag, "--"); isFlag && !with[0].Settings().WasGiven(name) {
					t.Errorf("%s: %s does not count as given", run, name)
				}
			}
			for _, results := range [][]*result.Result{with, without} {
				if groups := rank.Compare(rank.ByThroughput, results).Configurations; len(groups) != 1 || len(groups[0].Variants) != 3 {
					t.Errorf("%s: with or without %s, want one group of three rows, not %d groups", run, c.flag, len(groups))
				}
			}
			isOther := func(r *result.Result) bool { return r.Protocol() == c.other }
			x, y := with[slices.IndexFunc(with, isOther)], without[slices.IndexFunc(without, isOther)]
			if x.Digest != y.Digest || x.Throughput != y.Throughput || x.Latency != y.Latency {
				t.Errorf("%s: %s changes the numbers of %s", run, c.flag, c.other)
			}
		})
	}
}
