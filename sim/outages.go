package sim

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/collect"
)

// outages tells the collector when a fault holds up some requests. Others may complete meanwhile, at a healthy shard for
// example, but the protocol does not prefer them, so they cause no starvation.
type outages struct {
	loop        *event.Loop
	collector   *collect.Collector
	uncontended time.Duration // of the slowest class
	retryTime   time.Duration // how long a request that was held up may take to try again
	faulted     bool          // a fault has started; until then, a timeout is only a sign of load
}

// severeSlowdown is the factor by which a fault must lengthen the uncontended latency to count as an outage.
const severeSlowdown = 5

// requestsHeld is called when a call times out, and when a client dies or restarts.
func (o *outages) requestsHeld() {
	if o.faulted {
		o.collector.Outage(o.loop.Now().Add(o.retryTime))
	}
}

// faultChanged covers the faults that hold up requests without any timeout.
func (o *outages) faultChanged(r fault.Record) {
	if r.Fault.Kind == fault.Surge {
		return // it only adds load
	}
	o.faulted = true
	switch slowed := r.Fault.Lengthen(o.uncontended); {
	case r.Healed, slowed <= severeSlowdown*o.uncontended:
	case r.Fault.Duration == 0:
		o.collector.Outage(event.Never)
	default:
		o.collector.Outage(o.loop.Now().Add(r.Fault.Duration + slowed + o.retryTime))
	}
}
