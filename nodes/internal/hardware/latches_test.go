package hardware

import (
	"testing"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Row 0 is held for 9 of every 10 ns, and each other row once.
func TestColdLatchesAreForgotten(t *testing.T) {
	const rows = 100_000
	var l Latches
	for i := range event.Time(rows) {
		l.Hold(0, 10*i, 9)
		l.Hold(txnproto.Key(i+1), 10*i+9, 1)
	}
	if got, want := l.Stats(10*rows), (LatchStats{Held: 10 * rows, Busiest: 0.9}); got != want || len(l.rows) > 2000 {
		t.Errorf("got %+v with %d rows, want %+v with few", got, len(l.rows), want)
	}
}
