package audit

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

func crash(from, to int) Disruptions {
	return Disruptions{Faults: []Fault{{Interval{ms(from), ms(to)}, true}}}
}

func slow(from, to int) Disruptions {
	return Disruptions{Faults: []Fault{{Interval{ms(from), ms(to)}, false}}}
}

// stall commits every 10 ms for 3 s, except between from and to.
func stall(from, to int) func(*script) {
	return func(s *script) {
		s.steady(0, 0, 0, from, 10)
		s.steady(0, 0, from, to, to-from)
		s.steady(0, 0, to, 3000, 10)
	}
}

func TestOutages(t *testing.T) {
	for _, c := range []struct {
		name      string
		faults    Disruptions
		play      func(s *script)
		want      []Interval
		threshold time.Duration
	}{
		{"one shard is down while the other commits", crash(1000, 3000), func(s *script) {
			tx := s.begin(0, 0, 1, 1000)
			s.steady(1, 0, 1000, 3000, 10)
			s.end(tx, txnproto.NoReason, 2500)
		}, []Interval{{ms(1000), ms(2500)}}, 50 * time.Millisecond},
		{"overlapping gaps count once, up to the end of the run", crash(1000, 3000), func(s *script) {
			tx := s.begin(0, 0, 0, 1200)
			s.begin(1, 0, 1, 1500)
			s.end(tx, txnproto.NoReason, 2300)
		}, []Interval{{ms(1200), ms(3000)}}, 50 * time.Millisecond},
		{"a stored procedure reaches no node", crash(1000, 1800), func(s *script) {
			tx := &txnproto.Info{Request: 1}
			s.Submitted(tx, ms(1100))
			tx.ID = 1
			s.end(tx, txnproto.NoReason, 1900)
		}, []Interval{{ms(1100), ms(1900)}}, 50 * time.Millisecond},
		{"think time is no outage", crash(1000, 3000), func(s *script) {
			s.steady(0, 0, 1000, 1010, 10)
			s.steady(0, 0, 2000, 2010, 10)
		}, nil, 50 * time.Millisecond},
		{"gaps like those before the fault are no outage", crash(1000, 2400), func(s *script) {
			s.steady(0, 0, 0, 2000, 200)
			s.steady(0, 0, 2000, 2500, 500)
		}, []Interval{{ms(2000), ms(2500)}}, 400 * time.Millisecond},
		{"slow service is no outage", slow(1000, 3000), func(s *script) {
			s.steady(0, 0, 1000, 3000, 200)
		}, nil, 400 * time.Millisecond},
		{"slow service is no outage when it starts with a crash", crash(1000, 3000), func(s *script) {
			s.steady(0, 0, 1000, 3000, 200)
		}, nil, 400 * time.Millisecond},
		{"a retransmission is no outage", slow(1000, 3000), stall(1500, 1800), nil, 301 * time.Millisecond},
		{"contention during a crash is no outage", crash(1000, 3000), stall(1500, 1800), nil, 301 * time.Millisecond},
		{"a short interruption", crash(1490, 1550), stall(1500, 1560), []Interval{{ms(1500), ms(1560)}}, 50 * time.Millisecond},
		{"a long stall without an interruption", slow(1000, 3000), stall(1500, 2500), []Interval{{ms(1500), ms(2500)}}, 50 * time.Millisecond},
		{"a failover during a stall", Disruptions{Faults: crash(1000, 3000).Faults, Elections: []event.Time{ms(1900)}}, stall(100, 2000), []Interval{{ms(1000), ms(2000)}}, 1800 * time.Millisecond},
		{"an election during slow service", Disruptions{Faults: slow(1000, 3000).Faults, Elections: []event.Time{ms(1500)}}, func(s *script) {
			s.steady(0, 0, 1000, 3000, 200)
		}, []Interval{{ms(1400), ms(1600)}}, 400 * time.Millisecond},
	} {
		s := newScript()
		c.play(s)
		if got, threshold := s.Outages(c.faults, ms(3000)); !slices.Equal(got, c.want) || threshold != c.threshold {
			t.Errorf("%s: %v from %v, want %v from %v", c.name, got, threshold, c.want, c.threshold)
		}
	}
}

// Every request of a run of 17 hours is a long wait and a gap.
func TestServiceMemoryIsBounded(t *testing.T) {
	const outage, end = 30_000_000, 60_000_000
	s := newScript()
	s.steady(0, 0, 0, outage, 600)
	s.steady(0, 0, outage, outage+6000, 6000)
	s.steady(0, 0, outage+6000, end, 600)
	if bins, gaps := len(s.completions.before), len(s.gaps.gaps); bins > maxBins || gaps > 2*maxGaps || len(s.waits) > 2 {
		t.Errorf("%d bins, %d gaps, %d waits", bins, gaps, len(s.waits))
	}
	if got, _ := s.Outages(crash(outage, outage+1000), ms(end)); !slices.Equal(got, []Interval{{ms(outage), ms(outage + 6000)}}) {
		t.Errorf("outages %v", got)
	}
	if got := s.completions.rate(Interval{0, ms(outage)}); got < 1.666 || got > 1.667 {
		t.Errorf("%v completions a second, want one in 600 ms", got)
	}
}
