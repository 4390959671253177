package sim

import (
	"time"

	"interleave/internal/units"
	"interleave/sim/event"
	"interleave/txnproto"
)

// planCrashes schedules the crashes and restarts.
func (r *run) planCrashes() error {
	plan, err := r.spec.CrashPlan()
	if err != nil {
		return err
	}
	hCrash := r.loop.Handle("fault.crash", func(n uint64) { r.cluster.Crash(txnproto.NodeID(n)) })
	hRestart := r.loop.Handle("fault.restart", func(n uint64) {
		if err := r.cluster.Restart(txnproto.NodeID(n)); err != nil {
			panic(err) // a store of the run's own cannot be opened again
		}
	})
	r.crashPlan = plan
	for _, c := range plan {
		at := r.loop.Now().Add(c.At)
		r.loop.At(at, hCrash, uint64(c.Node))
		if c.Down > 0 {
			r.loop.At(at.Add(c.Down), hRestart, uint64(c.Node))
		}
	}
	return nil
}

// restartsIn is how long it takes until those nodes are back that are down and will be, by
// plan; 0 when there are none.
func (r *run) restartsIn() time.Duration {
	now, longest := r.elapsed(), time.Duration(0)
	for _, c := range r.crashPlan {
		if c.At <= now {
			longest = max(longest, c.At+c.Down-now)
		}
	}
	return longest
}

// noteLateCrashes says which planned crashes the run did not live to see at now.
func (r *run) noteLateCrashes(now event.Time) {
	for _, c := range r.crashPlan {
		if lasted := now.Sub(r.began); c.At > lasted {
			r.note("n%d did not crash: the crash was scheduled %s after the clients started, but the run ended after %v",
				c.Node+1, units.Duration(c.At), lasted.Round(time.Microsecond))
		}
	}
}
