//go:build slow || long

package extended_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/experiments/prototest"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

func registerBuggy() {
	bugs := []string{"none", "panics", "resolves", "timer", "random", "loops"}
	txnproto.Register(&txnproto.Protocol{
		Name: "buggy", Family: "test", Promise: "none", Help: "has one bug",
		Versioning: txnproto.VersionByCommit, // Otherwise its replicas can diverge, which hides the bug.
		Params:     []txnproto.Param{{Name: "bug", Kind: txnproto.ParamChoice, Default: "none", Choices: bugs, Help: "the bug"}},
		New:        func(h txnproto.Host, p txnproto.Params) txnproto.Controller { return &buggy{h, p.Choice("bug")} },
	})
}

// endOfLoop is closed when the bug "loops" may return.
var endOfLoop <-chan struct{}

type buggy struct {
	host txnproto.Host
	bug  string
}

func (c *buggy) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	c.host.Stats().Checks++
	switch c.bug {
	case "panics":
		var locks []int
		locks[tx.Slot]++
	case "resolves":
		c.host.Resolve(tx, txnproto.Granted)
	case "timer":
		c.host.After(time.Microsecond, 0)
	case "random":
		if rand.IntN(20) == 0 {
			return txnproto.Abort(txnproto.NoWait)
		}
	case "loops":
		<-endOfLoop
	}
	return txnproto.Granted
}

func (c *buggy) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *buggy) Finish(*txnproto.Txn, txnproto.Outcome) {}

// blames fails unless a command fails with the phrases, and without blaming the simulator.
func (p program) blames(code int, line string, want ...string) string {
	p.t.Helper()
	all, _ := p.output(code, words(line), want...)
	for _, phrase := range []string{"internal error", "goroutine ", "quorum model", "model-differs", "go test", "txnproto"} {
		if strings.Contains(all, phrase) {
			p.t.Errorf("%s: found %q in\n%s", line, phrase, all)
		}
	}
	return all
}

func TestBugsInGo(t *testing.T) {
	p := program{t, t.TempDir(), "buggy"}
	const run = "run --protocol buggy --distribution uniform --requests 200 --warmup 10ms --param bug="
	place := []string{"(*buggy).Access (bugs_test.go:", "index out of range"}
	p.blames(1, run+"panics --jobs 1", place...)
	p.blames(1, run+"panics --replication quorum --seed 1,2 --jobs 2", append(place, "simulate run --protocol buggy --param buggy.bug=panics")...)
	p.blames(1, "schedule --protocol buggy --param bug=panics w1(x)", place...)
	p.blames(1, "test buggy --param bug=panics", append(place, "simulate schedule --protocol buggy --param bug=panics")...)
	p.blames(1, run+"resolves", "buggy, on shard", "which is not waiting")
	p.blames(1, run+"timer", "has no method Timer")
	p.blames(1, run+"random --seed 1..9", "buggy is not deterministic", "simulate test buggy")
	p.blames(1, "test buggy --param bug=random --only determinism", "two identical runs differ")
}

func TestTestOfRegisteredProtocols(t *testing.T) {
	p := program{t, t.TempDir(), ""}
	p.run(0, words("test 2pl-nowait"), "skipped starvation it can abort the oldest request", "skipped wakeups no transaction waits", "2pl-nowait passes 17 properties")
	p.run(0, words("test spanner"), "skipped wakeups a system needs the whole cluster", "spanner passes 2 properties")
	p.run(2, words("test 2pl --only speed"), `only: "speed" is not a property: want one of single-transaction,`)
	p.run(2, words("test 2pl --param victim=me"), "victim")
}

// The test runs in this process, on the virtual clock of package synctest.
func TestEndlessLoopInGo(t *testing.T) {
	registerBuggy()
	synctest.Test(t, func(t *testing.T) {
		endOfLoop = t.Context().Done()
		test := prototest.Test{
			Protocol: txnproto.MustProtocol("buggy"), Params: map[string]string{"bug": "loops"},
			Search: property.DefaultSearch, Progress: func(string) {},
		}
		report, err := test.Run(t.Context(), func(prototest.Result) {})
		if err != nil || report.Passed {
			t.Fatalf("got %+v (%v), want a failure", report, err)
		}
		first, last := report.Properties[0].Detail, report.Properties[len(report.Properties)-1].Detail
		if !strings.Contains(first, "(*buggy).Access (bugs_test.go:") || !strings.Contains(first, "has not returned for 10s") {
			t.Errorf("got %q, want the method that hangs", first)
		}
		if !strings.Contains(last, "the protocol hangs") {
			t.Errorf("got %q, want the later properties to be skipped", last)
		}
	})
}
