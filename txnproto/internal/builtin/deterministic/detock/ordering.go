package detock

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/deterministic/replica"
	"interleave/txnproto/engine/wire"
)

// probeSamples is the number of delays that are averaged, as in the authors' experiments.
const probeSamples = 10

var lateEntries = txnproto.RegisterCounter(txnproto.Counter{
	Name: "late-entries", Help: "multi-home transactions that reached a home after their timestamp", Diagnostic: true,
})

// ordering sends a multi-home transaction to its homes, with the time at which it should have reached all of them. If
// it does, all homes log it at that time, and hence in the same order.
type ordering struct {
	s             *replica.Shard
	opportunistic bool
	overshoot     time.Duration
	probeInterval time.Duration

	delays    []delayEstimate // by region
	nextProbe event.Time
}

// delayEstimate has the latest one-way delays to a region.
type delayEstimate []time.Duration

func (e delayEstimate) mean() (sum time.Duration) {
	for _, d := range e {
		sum += d
	}
	return sum / time.Duration(max(len(e), 1))
}

// stamped is a transaction on its way to a home, which holds it until due.
type stamped struct {
	replica.Entry
	due event.Time
}

type (
	probe      struct{ sent event.Time }
	probeReply struct{ delay time.Duration }
)

func (probe) Bytes() int        { return 0 }
func (probeReply) Bytes() int   { return 0 }
func (probe) Name() string      { return "probe" }
func (probeReply) Name() string { return "delay" }
func (*stamped) Name() string   { return "forward to home" }

func (o *ordering) order(e replica.Entry) {
	s, m := o.s, &stamped{Entry: e}
	if o.opportunistic {
		o.probeIfDue()
		for _, home := range e.Homes {
			m.due = max(m.due, s.Host.Now().Add(o.delays[home].mean()+o.overshoot))
		}
	}
	for _, home := range e.Homes {
		s.Post(s.Leader(home), m)
	}
}

func (o *ordering) probeIfDue() {
	if s, now := o.s, o.s.Host.Now(); now >= o.nextProbe {
		o.nextProbe = now.Add(o.probeInterval)
		for r := range commit.Region(s.Geography.Regions) {
			s.Post(s.Leader(r), probe{now})
		}
	}
}

func (o *ordering) receive(from txnproto.ShardID, p commit.Payload) {
	switch s := o.s; p := p.(type) {
	case *stamped:
		e := p.Entry // all homes receive the same message
		e.Waits.Add(new(s.Transit(from)))
		o.hold(e, p.due.Sub(s.Host.Now()))
	case probe:
		s.Post(from, probeReply{s.Host.Now().Sub(p.sent)})
	case probeReply:
		e := &o.delays[s.Geography.RegionOf(from)]
		if *e = append(*e, p.delay); len(*e) > probeSamples {
			*e = slices.Delete(*e, 0, 1)
		}
	default:
		panic("detock: unknown message")
	}
}

func (o *ordering) hold(e replica.Entry, wait time.Duration) {
	if wait > 0 {
		e.Waits[wire.PartLockWait] += wait
		o.s.After(wait, "timestamp of opportunistic ordering", func() { o.s.AddToBatch(e) })
		return
	}
	if o.opportunistic {
		lateEntries.Add(o.s.Host.Stats(), 1)
	}
	o.s.AddToBatch(e)
}
