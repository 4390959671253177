package rank

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// spent divides a latency of 100 ns. blocked is the lock wait of the aborted attempts.
func spent(wait, backoff, aborted, blocked time.Duration) option {
	return func(r *result.Result) {
		r.Breakdown = result.Breakdown{
			wire.PartLockWait: wait, wire.PartBackoff: backoff, wire.PartLostAttempts: aborted, wire.PartNetwork: 100 - wait - backoff - aborted,
		}
		r.LockWaitNS = int64(wait + blocked)
	}
}

func TestMainOverhead(t *testing.T) {
	for i, c := range []struct {
		run  *result.Result
		want Overhead
	}{
		{run("a", 1, spent(7, 6, 6, 0)), Overhead{}},
		{run("a", 1, spent(20, 0, 0, 0)), Overhead{Part: wire.PartLockWait, Share: 0.2}},
		{run("a", 1, spent(7, 7, 7, 7)), Overhead{Part: wire.PartLockWait, Share: 0.14}},
		{run("a", 1, spent(7, 8, 8, 0)), Overhead{Part: wire.PartBackoff, Share: 0.08}},
		{run("a", 1, spent(0, 8, 50, 24)), Overhead{Part: wire.PartLostAttempts, Share: 0.26}},
		{run("a", 1, spent(1, 8, 50, 25)), Overhead{Part: wire.PartLockWait, Share: 0.26}},
		{run("a", 1, spent(1, 30, 20, 20)), Overhead{Part: wire.PartBackoff, Share: 0.3}},
		{run("a", 1, spent(1, 8, 50, 90)), Overhead{Part: wire.PartLockWait, Share: 0.51}},
		{run("a pipeline=true", 1, spent(1, 8, 50, 50)), Overhead{Part: wire.PartLostAttempts, Share: 0.5}},
		{run("a", 1, spent(1, 8, 50, 50), func(r *result.Result) { r.GivenUp = 1 }), Overhead{Part: wire.PartLostAttempts, Share: 0.5}},
	} {
		got := variant(ByThroughput, c.run).MainOverhead()
		if got.Share = math.Round(1000*got.Share) / 1000; got != c.want {
			t.Errorf("case %d: got %+v, want %+v", i, got, c.want)
		}
	}
}

func TestLightLoadRanksOnlyLatency(t *testing.T) {
	light := func(settings string, options ...option) bool {
		return standing(ByThroughput, run("a", 1), run("b "+settings, 1, options...)).LatencyBound()
	}
	busy := func(share float64) option {
		return func(r *result.Result) {
			r.Resources.Stations = []result.Station{{Kind: result.StationCPU, Utilisation: share}}
		}
	}
	noted := func(kind note.Kind) option {
		return func(r *result.Result) { r.AddNotes(finding.Note(kind, note.Args{})) }
	}
	want(t, "true false", light("", busy(0.69)), light("", busy(0.7)))
	want(t, "true false", light("", spent(19, 0, 0, 0)), light("", spent(20, 0, 0, 0)))
	want(t, "true true false", light("", noted(finding.EpochBound)), light("", noted(finding.FsyncBound)), light("", noted(finding.AdmissionSaturated)))
	want(t, "false false false", light("rate=100"), light("per-client=5"), standing(ByThroughput, run("a", 1)).LatencyBound())
	want(t, "false false false", light("", faulted), light("", livelocked), light("", peak(result.PeakPlateau, 0)))
	want(t, "false true", light("", func(r *result.Result) { r.Unfinished = 0 }), light("", func(r *result.Result) { r.Unfinished = 1 }))
	want(t, "false", light("", func(r *result.Result) { r.Measured = &result.Measurement{} }))
}

// starving starves so many of the 1,000 requests of the class long, which has the run's p99 latency.
func starving(n uint64) option {
	return func(r *result.Result) {
		r.StarvedCount, r.Starved = n, float64(n)/2000
		r.Starvation = &result.Starvation{}
		r.Classes = []result.Class{
			{Name: "short", Committed: 1000, Starvation: r.Starvation},
			{Name: "long", Committed: 1000, Starved: n, Starvation: r.Starvation, Latency: r.Latency},
		}
	}
}

func TestWorstStarvation(t *testing.T) {
	worst := func(runs ...*result.Result) string {
		v, in := compare(runs...).WorstStarvation()
		if in == nil {
			return "none"
		}
		return fmt.Sprint(v.Variant.Name, " ", v.Class, " ", v.Share)
	}
	want(t, "b long 0.005", worst(run("a", 1, starving(1)), run("b", 1, starving(5)), run("c", 1, starving(5)), run("d", 1, starving(9), faulted)))
	want(t, "none", worst(run("a", 1, starving(0))))

	// The share decides, and not the count.
	manyShort := func(r *result.Result) { r.Classes[0].Committed, r.Classes[0].Starved = 100_000, 700 }
	want(t, "a long 0.05", worst(run("a", 1, starving(50), manyShort)))

	// The mean over the seeds decides, and not one seed.
	uneven := seeds("a", 1, []float64{1, 1}, starving(0))
	starving(300)(uneven[1])
	steady := seeds("b", 1, []float64{1, 1}, starving(250))
	want(t, "b long 0.25", worst(slices.Concat(uneven, steady)...))

	// An unstable run is the worst only if its backlog consists of starved requests.
	uneven[1].Evidence().Backlog.Grows = true
	want(t, "b long 0.25", worst(slices.Concat(uneven, steady)...))
	uneven[1].Starvation.Unfinished, uneven[1].Starvation.LateUnfinished, uneven[1].Committed = 1, 1, 1e6
	want(t, "a long 0.15", worst(slices.Concat(uneven, steady)...))

	// It stays the worst if that class is too slow for the run to be called unstable.
	uneven[1].Classes[1].Latency.MeanNS = 1
	want(t, "true a long 0.15", variant(ByThroughput, uneven...).TooShort(), worst(slices.Concat(uneven, steady)...))
}

func TestClasses(t *testing.T) {
	single := run("a", 7, starving(1))
	want(t, "{7 -1}", variant(ByThroughput, single).Classes()[1].P99NS)
	single.Classes = single.Classes[:1]
	want(t, "[]", variant(ByThroughput, single).Classes())
}
