package diagnosis

import (
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

func precise(is bool) (s steady.Series) {
	if is {
		s = steady.Series{Commits: 1000, Throughput: result.Interval{Mean: 1000}}
	}
	return s
}

func TestShortWarmup(t *testing.T) {
	short := threshold(t, "initialization bias: use --warmup 160ms", 60*ms, 59*ms, func(r *run, d time.Duration) {
		r.Snapshot.MeanAge, r.Snapshot.Elapsed, r.result.WarmupNS = 20*ms, time.Second+d, int64(d)
	})
	threshold(t, "initialization bias", 2000*ms, 1999*ms, func(r *run, d time.Duration) { short(r); r.Snapshot.Elapsed, r.Snapshot.Window.Length = 59*ms+d, d })
	expect(t, "", short, func(r *run) { r.Window.Finite = true })

	early := threshold(t, "use --warmup 2.2s", 1000*ms, 1100*ms, func(r *run, d time.Duration) { r.Plan.StartSpread = d })
	expect(t, "", early, func(r *run) { r.Plan.OpenLoop = true })
	expect(t, "initialization bias", early, short)
}

func TestShortWindow(t *testing.T) {
	// The advice is for 24 mean ages, which are 2,016 ms.
	short := threshold(t, "intervals: use --requests 2100", 83*ms, 84*ms, func(r *run, d time.Duration) { r.Snapshot.MeanAge = d })
	expect(t, "use --duration 3.1s", short, func(r *run) { r.Plan.Duration = 2 * time.Second })
	expect(t, "--max-virtual-time 1h", short, func(r *run) { r.Plan.MaxVirtualTime = 6 * time.Second })
	expect(t, "without --precision", short, func(r *run) { r.Plan.Precision, r.Snapshot.Window.Series = 0.1, precise(true) })
	if res := expect(t, "too short", short, func(r *run) { r.result.Committed = 5e6 }); res.NoteDetails[0].Args.Advice != "" {
		t.Errorf("%q advises over ten million requests", res.Notes)
	}

	rare := threshold(t, "class long (requests: 9): use --requests 3400", 10, 9, func(r *run, n uint64) {
		r.result.Classes = append(r.result.Classes, result.Class{Name: "long"})
		r.Snapshot.Window.ByClass, r.Snapshot.Window.Uncontended = []uint64{1000 - n, n}, []time.Duration{ms, ms}
	})
	threshold(t, "(requests: 0)", 0, ms, func(r *run, d time.Duration) {
		rare(r)
		r.Snapshot.Window.ByClass[1], r.Snapshot.Window.Uncontended[1] = 0, d
	})
	threshold(t, "latency is not reported: use --duration 13s", 1, 0, func(r *run, n uint64) {
		r.result.Committed, r.result.GivenUp = 0, n
		r.Plan.Duration = 2 * time.Second
	})
	// Half the width takes four times the requests, and the margin is another factor of four.
	threshold(t, "±5%: use --requests 16100", true, false, func(r *run, is bool) {
		r.Plan.Precision, r.Snapshot.Window.Series = 0.05, precise(is)
		r.result.Confidence.Throughput = result.Interval{Mean: 1000, Half: 100}
	})
}

func TestUnsteady(t *testing.T) {
	transient := note.Transient{Length: ms, Before: 100, After: 200}
	advised := transient.String() + "; use --warmup 2s"
	for i, c := range []struct {
		want   string
		change func(*run)
	}{
		{advised, func(*run) {}},
		{advised, func(r *run) { r.Plan.OpenLoop = true; r.spend(wire.PartAdmission, 49) }},
		{transient.String(), func(r *run) { r.Plan.OpenLoop = true; r.spend(wire.PartAdmission, 50) }},
		{note.Backlog{Grows: true}.String(), func(r *run) { r.result.Evidence().Backlog.Grows = true }},
		{transient.String() + "; use --warmup 4s --requests 12100", func(r *run) { r.Snapshot.Window.Transient.Length, r.result.OldestNS = 0, 500e6 }},
		{"", func(r *run) { r.result.Resources.Elections = 1 }},
		{"", func(r *run) { r.Faults.Log = []fault.Record{{}} }},
		{"the run ended with the verdict stalled", func(r *run) { r.result.Verdict = result.VerdictStalled }},
	} {
		r := healthy()
		r.result.Evidence().Transient, r.Snapshot.Window.Transient.Length = transient, ms
		c.change(r)
		Diagnose(r.result, r.Observations)
		if got := r.result.Unsteady(); got != c.want {
			t.Errorf("case %d: %q, want %q", i, got, c.want)
		}
	}
}

func TestIncompleteMeasurements(t *testing.T) {
	threshold(t, "20% of the arrivals", 0, 250, func(r *run, n uint64) { r.result.TurnedAway = n })
	threshold(t, "use --starvation-after", ms, 0, func(r *run, d time.Duration) { r.Window.SlowestUncontended, r.result.Latency.MaxNS = d, 20e6 })
}
