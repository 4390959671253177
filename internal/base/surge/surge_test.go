package surge

import (
	"testing"
	"time"
)

func TestSchedule(t *testing.T) {
	const s = time.Second
	// The factor is 3 from 2 s, 6 from 3 s, 2 from 4 s, 1 from 5 s, and 4 from 10 s.
	schedule := Schedule{{3 * s, 5 * s, 2}, {10 * s, Forever, 4}, {2 * s, 4 * s, 3}}
	for _, c := range []struct{ elapsed, gap, want time.Duration }{
		{0, s, s},
		{s, 4 * s, 2 * s},
		{3 * s, 3 * s, s / 2},
		{0, 14 * s, 6 * s},
		{5 * s, s, s},
		{9 * s, 9 * s, 3 * s},
	} {
		if got := schedule.Steps().Stretch(c.elapsed, c.gap); got != c.want {
			t.Errorf("a gap of %v at %v takes %v, want %v", c.gap, c.elapsed, got, c.want)
		}
	}
	if peak, excess := schedule.Peak(), schedule.Excess(11*s); peak != 6 || excess != 2+5+1+3 {
		t.Errorf("peak %v and excess %v s, want 6 and 11 s", peak, excess)
	}
}
