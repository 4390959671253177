package spec

import (
	"cmp"
	"time"

	"interleave/internal/base/units"
	"interleave/sim/netsim"
	"interleave/sim/rng"
)

// Timeouts are the failure detection parameters of a run, with defaults applied.
type Timeouts struct {
	Election  time.Duration // each timeout is drawn from 1 to 2 times this
	Lease     time.Duration
	Heartbeat time.Duration
	RPC       time.Duration
}

// Recovery is how long a healthy cluster needs to resume service: two elections, since one may
// split the vote, and a few RPC timeouts to find the leaders and resolve in-doubt transactions.
func (t Timeouts) Recovery() time.Duration { return 4*t.Election + 5*t.RPC }

// ClockMargin is how far a clock must move backward within one lease to make the lease unsafe.
func (t Timeouts) ClockMargin() time.Duration { return t.Election - t.Lease }

const (
	defaultElectionTimeout = time.Second
	defaultRPCTimeout      = 200 * time.Millisecond

	// Defaults and minimums in round trips. A vote also waits for an fsync.
	defaultElectionTrips, leastElectionTrips = 10, 4
	defaultRPCTrips, leastRPCTrips           = 4, 2
	leastLeaseTrips                          = 2

	// Raft repeats a call after half an election timeout. If the transport is slower to
	// retransmit, the repetitions pile up behind it and the link never clears.
	leastElectionRetransmissions = 4

	// These minimums keep timers from dominating the events of a run on a fast network.
	leastElectionTimeout = 10 * time.Millisecond
	leastLease           = leastElectionTimeout / 2
	leastRPCTimeout      = time.Millisecond
)

// Timeouts returns the timeouts in effect. A run without faults sends no heartbeats. It needs
// the RPC timeout only if a first leader is deposed by a rival on a very slow network.
func (r *Run) Timeouts() Timeouts {
	if !r.HasFaults() {
		return newTimeouts(defaultElectionTimeout, 0, r.detectionTimeouts().RPC)
	}
	return r.detectionTimeouts()
}

func (r *Run) detectionTimeouts() Timeouts {
	const step = 100 * time.Millisecond
	roundUp := func(d time.Duration) time.Duration { return min((d + step - 1).Truncate(step), rng.LongestParam) }
	trip := r.roundTrip()
	return newTimeouts(
		cmp.Or(r.ElectionTimeout, max(defaultElectionTimeout, roundUp(defaultElectionTrips*(trip+boundedMean(r.Fsync))))),
		r.Lease,
		cmp.Or(r.RPCTimeout, max(defaultRPCTimeout, roundUp(defaultRPCTrips*(trip+r.retransmitTimeout())))))
}

func newTimeouts(election, lease, rpc time.Duration) Timeouts {
	lease = cmp.Or(lease, election/2)
	return Timeouts{Election: election, Lease: lease, Heartbeat: min(election/10, lease/4), RPC: rpc}
}

// retransmitTimeout is how much --loss delays a message at least, or 0 without it.
func (r *Run) retransmitTimeout() time.Duration {
	if net, err := netsim.Preset(r.Network, r.Machines); err == nil && r.Loss > 0 {
		return net.RetransmitTimeout
	}
	return 0
}

// roundTrip returns the longest mean round trip between a node and any other site.
func (r *Run) roundTrip() time.Duration {
	net, err := netsim.Preset(r.Network, r.Machines)
	if err != nil {
		return 0 // the run fails with this error when it builds the network
	}
	return net.LongestRoundTrip().Round(time.Microsecond)
}

// boundedMean keeps multiples of a heavy-tailed mean from overflowing.
func boundedMean(d rng.Dist) time.Duration { return min(d.Mean(), rng.LongestParam) }

func (r *Run) checkTimeouts() error {
	if !r.HasFaults() {
		return nil
	}
	t, trip := r.Timeouts(), r.roundTrip()
	vote := trip + boundedMean(r.Fsync).Round(time.Microsecond)
	const network = "the network's round trip"
	for _, c := range []struct {
		setting      string
		value, least time.Duration
		cause        string
		takes        time.Duration
	}{
		{"election-timeout", t.Election, max(leastElectionTimeout, leastElectionTrips*vote), "a round trip and an fsync", vote},
		{"lease", t.Lease, max(leastLease, leastLeaseTrips*trip), network, trip},
		{"rpc-timeout", t.RPC, max(leastRPCTimeout, leastRPCTrips*trip), network, trip},
	} {
		if c.value < c.least {
			return clashf([]string{c.setting, "network", "fsync"}, "%s: %s is too short for %s (%s): want at least %s",
				c.setting, units.Duration(c.value), c.cause, units.Duration(c.takes), units.Duration(c.least))
		}
	}
	if again := r.retransmitTimeout(); t.Election < leastElectionRetransmissions*again {
		return clashf([]string{"election-timeout", "loss"},
			"election-timeout: %s is too short for --loss, which retransmits after %s: want at least %s, or the fault kind loss instead",
			units.Duration(t.Election), units.Duration(again), units.Duration(leastElectionRetransmissions*again))
	}
	if t.Lease >= t.Election {
		return clashf([]string{"lease", "election-timeout"}, "lease: %s is not below the election timeout, so two leaders could serve at once: want less than %s",
			units.Duration(t.Lease), units.Duration(t.Election))
	}
	return nil
}
