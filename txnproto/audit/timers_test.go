package audit

import (
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

func TestTimerStalls(t *testing.T) {
	const end, undecided = 12_000, -1
	failover := crash(5000, 5001)
	failover.Elections = []event.Time{ms(5900)}
	for _, c := range []struct {
		name                 string
		faults               Disruptions
		reason               txnproto.AbortReason
		wait, waits          int // the stall starts at 5 s, and consists of these
		unavailable, recover int
	}{
		{"deadlock after a harmless fault", crash(4800, 4801), txnproto.Deadlock, 1000, 1, 0, undecided},
		{"harmless fault during a deadlock", crash(5100, 5101), txnproto.Deadlock, 1000, 1, 0, undecided},
		{"two lock timeouts during a long fault", slow(4000, 9000), txnproto.LockTimeout, 1000, 2, 0, undecided},
		{"deadlock long after the fault", crash(4000, 4001), txnproto.Deadlock, 1000, 1, 0, 0},
		{"baseline of two timers", crash(2000, 2001), txnproto.Deadlock, 1000, 1, 0, undecided},
		{"no timer", crash(4800, 4801), txnproto.Validation, 1000, 1, 1000, 1200},
		{"a pause delays the deadlock check", crash(5000, 5990), txnproto.Deadlock, 1000, 1, 1000, 1000},
		{"lock timeouts during a pause", crash(5000, 7000), txnproto.LockTimeout, 1000, 2, 2000, 2000},
		{"many short lock timeouts", slow(4000, 9000), txnproto.LockTimeout, 50, 40, 2000, 3000},
		{"failover", failover, txnproto.Deadlock, 1000, 1, 1000, 1000},
	} {
		s, at := newScript(), 5000
		s.steady(0, 0, 0, at, 2)
		var request txnproto.RequestID
		for range c.waits {
			tx := s.begin(0, request, 0, at)
			request, at = tx.Request, at+c.wait
			s.AttemptEnded(tx, c.reason, ms(at))
		}
		s.end(s.begin(0, request, 0, at), txnproto.NoReason, at)
		s.steady(0, 0, at, end, 2)
		c.faults.Timer = time.Second
		outages, _ := s.Outages(c.faults, ms(end))
		got := s.Recovery(Interval{0, ms(end)}, c.faults, outages)
		if totalLength(outages) != ms(c.unavailable).Sub(0) || got.Conclusive != (c.recover != undecided) ||
			(got.Time-ms(max(c.recover, 0)).Sub(0)).Abs() > 20*time.Millisecond {
			t.Errorf("%s: outages %v, %+v", c.name, outages, got)
		}
	}
}
