//go:build long

package suite

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/internal/mockhost"
)

var (
	recordedProtocols []*txnproto.Protocol
	recorders         []*recorder
)

// Together they wait in Access and in Prepare, kill, send messages, set timers and have each declaration for reads.
func init() {
	for _, name := range []string{"2pl", "2pl-woundwait", "2pl-timeout", "to", "occ", "si"} {
		p, r := record(name)
		txnproto.Register(p)
		recordedProtocols, recorders = append(recordedProtocols, p), append(recorders, r)
	}
}

// kindsOf returns the kinds of calls that the recorded protocols get from run.
func kindsOf(run func(*txnproto.Protocol)) map[string]bool {
	kinds := map[string]bool{}
	for i, p := range recordedProtocols {
		recorders[i].kinds = kinds
		run(p)
	}
	return kinds
}

// ofExplorer returns the kinds of so many random schedules, without and with leader changes.
func ofExplorer(t *testing.T, schedules int, restrict func(*mockhost.Freedoms)) map[string]bool {
	return kindsOf(func(p *txnproto.Protocol) {
		x := explorerOf(p, property.Search{Schedules: schedules, Seed: 1})
		restrict(&x.freedoms)
		for _, x := range []explorer{x.withoutLeaderChanges(), x} {
			if err := cmp.Or(x.random(mockhost.Small, x.share(1)), x.random(mockhost.Long, x.share(400))); err != nil {
				t.Fatal(err)
			}
		}
	})
}

func without(kinds ...mockhost.StepKind) func(*mockhost.Freedoms) {
	return func(f *mockhost.Freedoms) { f.Steps = f.Steps.Without(kinds...) }
}

// freedoms has a kind of call that needs each freedom. The modes read-only and skewed change no order of calls.
var freedoms = []struct {
	name      string
	switchOff func(*mockhost.Freedoms)
	needed    string
}{
	{"buffered writes", func(f *mockhost.Freedoms) { f.Buffering = false }, "write when new, elsewhere prepared"},
	{"pipelining", func(f *mockhost.Freedoms) { f.Pipelining = false }, "read when new, elsewhere waiting"},
	{"scans", func(f *mockhost.Freedoms) { f.Scans = false }, "scan when new"},
	{"savepoints", func(f *mockhost.Freedoms) { f.SQL = false }, "rollback to a savepoint"},
	{"retries", without(mockhost.StepRetry), "read when new, retry"},
	{"leader changes", without(mockhost.StepLeader), "recover when new"},
	{"early installation", without(mockhost.StepInstall), "read when new, beside installed writes"},
	{"the order of prepares", without(mockhost.StepPrepare), "prepare when running, before a lower shard"},
	{"the order of finishes", without(mockhost.StepFinish), "finish(aborted) when new"},
	{"timers", without(mockhost.StepTick), "timer, while a transaction can run"},
	{"late messages", without(mockhost.StepDeliver), "receive, after five other calls"},
	{"aborts by clients", without(mockhost.StepAbort, mockhost.StepAbandon), "finish(aborted) when waiting, with no abort by a controller"},
}

func TestExplorerMakesTheCallsOfTheEngine(t *testing.T) {
	const cases = 40
	ofEngine := kindsOf(func(p *txnproto.Protocol) {
		for n := 1; n <= cases; n++ {
			c, err := fuzzer.Space{Seed: 1, Protocols: []string{p.Name}, MaxRequests: 300}.Case(n)
			if err != nil {
				t.Fatal(err)
			}
			run, _ := c.Run() // The case is valid.
			if _, err := sim.Run(t.Context(), run, sim.Options{}); err != nil {
				t.Fatal(err)
			}
		}
	})
	found := ofExplorer(t, property.DefaultSearch.Schedules, without())
	lacks := slices.DeleteFunc(slices.Sorted(maps.Keys(ofEngine)), func(kind string) bool { return found[kind] })
	if t.Logf("the engine makes %d kinds of calls, and the explorer %d", len(ofEngine), len(found)); len(lacks) > 0 {
		t.Errorf("the explorer lacks\n%s", strings.Join(lacks, "\n"))
	}
	const few = 400
	found = ofExplorer(t, few, without())
	for _, f := range freedoms {
		got := ofExplorer(t, few, f.switchOff)
		if !ofEngine[f.needed] || !found[f.needed] || got[f.needed] {
			t.Errorf("%q: in the engine: %v, in the explorer: %v, without %s: %v", f.needed, ofEngine[f.needed], found[f.needed], f.name, got[f.needed])
		}
	}
}
