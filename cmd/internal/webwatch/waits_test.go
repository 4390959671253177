package webwatch

import (
	"math"
	"testing"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webresult"
	"interleave/txnproto/engine/wire"
)

func ticksIn(segments ...[]timelines.Segment) (ticks float64) {
	for _, list := range segments {
		for _, s := range list {
			ticks += float64(s[2])
		}
	}
	return ticks
}

func TestWaitsAreNamedAndDrawn(t *testing.T) {
	for _, c := range []struct {
		settings, want string
		mostlyEpoch    bool
	}{
		{"janus&theta=0.9&network=five-regions", "waits for dependencies", false},
		{"calvin&distribution=uniform", "waits for the end of an epoch", true},
		{"calvin&distribution=uniform&network=three-zones", "waits for the end of an epoch", true},
		{"slog&distribution=uniform&network=three-zones", "waits for the end of an epoch", true},
		{"calvin&theta=0.9&logic=client", "lock waits", false}, // It holds its locks for many round trips.
		{"aria&distribution=uniform", "waits for other transactions", false},
	} {
		o := mustCompare(t, "replication=quorum&requests=300&protocol="+c.settings).Outcomes[0]
		if o.Overhead.Text != "of latency is "+c.want {
			t.Errorf("%s: got %+v, want %s", c.settings, o.Overhead, c.want)
		}
		r, err := webresult.Decode(o.Finished.Result)
		if err != nil {
			t.Fatal(err)
		}
		// Nothing aborts, so waits take the same share of the bars as of the latency.
		s := o.Timeline
		drawn, measured := ticksIn(s.Wait, s.Epoch)/ticksIn(s.Work, s.Unfinished, s.Wait, s.Epoch), r.Breakdown.Share(wire.PartLockWait)
		if math.Abs(drawn-measured) > 0.1 || ticksIn(s.Epoch) > ticksIn(s.Wait) != c.mostlyEpoch {
			t.Errorf("%s: waits take %.2f of the bars and %.2f of the latency, with %v ticks for the epoch and %v others", c.settings, drawn, measured, ticksIn(s.Epoch), ticksIn(s.Wait))
		}
		if inRow := float64(o.Axis.Span) / float64(r.Latency.MeanNS); inRow > 2.5*transactionsInRow {
			t.Errorf("%s: a row of %v has room for %.0f requests", c.settings, o.Axis.Span, inRow)
		}
	}
}
