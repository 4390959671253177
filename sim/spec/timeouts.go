package spec

import (
	"cmp"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
)

// Timeouts are the failure detection parameters of a run, with defaults applied.
type Timeouts struct {
	Election  time.Duration // the actual timeout is random, between 1 and 2 times this
	Lease     time.Duration
	Heartbeat time.Duration
	RPC       time.Duration
}

// Recovery returns the time that a healthy cluster needs to resume service: two elections, since one
// may split the vote, and a few RPC timeouts to find the leaders and resolve in-doubt transactions.
func (t Timeouts) Recovery() time.Duration { return 4*t.Election + 5*t.RPC }

// ClockMargin returns how far a clock must move backward within one lease to make the lease unsafe.
func (t Timeouts) ClockMargin() time.Duration { return t.Election - t.Lease }

const (
	defaultElectionTimeout = time.Second
	defaultRPCTimeout      = 200 * time.Millisecond

	// These defaults and minimums are numbers of round trips. A vote also waits for a log write.
	defaultElectionTrips, minElectionTrips = 10, 4
	defaultRPCTrips, minRPCTrips           = 4, 2
	minLeaseTrips                          = 2

	// Raft retries an RPC after half an election timeout. If the transport is slower to
	// retransmit, the retries queue up behind it and the link never drains.
	minElectionRetransmissions = 4

	// These minimums keep timers from dominating the events of a run on a fast network.
	minElectionTimeout = 10 * time.Millisecond
	minLease           = minElectionTimeout / 2
	minRPCTimeout      = time.Millisecond
)

// timeoutField completes the field of a timeout. The empty text and the value 0 mean the default.
func timeoutField(f Field, p func(*Run) *time.Duration) Field {
	f.Group = groupFaults
	f = durationField(f, p)
	set := f.set
	f.get = unsetIfZero(f.get, "0s")
	f.set = func(r *Run, s string) error {
		if s == "" {
			*p(r) = 0
			return nil
		}
		return set(r, s)
	}
	return f
}

func newTimeouts(election, lease, rpc time.Duration) Timeouts {
	lease = cmp.Or(lease, election/2)
	return Timeouts{Election: election, Lease: lease, Heartbeat: min(election/10, lease/4), RPC: rpc}
}

// delays holds the latencies of a cluster that determine the defaults and minimums of its timeouts.
type delays struct {
	roundTrip  time.Duration // the longest mean round trip between a node and any other site
	retransmit time.Duration // the minimum retransmission timeout, or 0 without packet loss
	logWrite   time.Duration // the mean time of a log write, with all its syncs and its CPU time
}

func delaysOf(r *Run) delays {
	d := delays{logWrite: station.DiskConfig{Sync: r.Fsync, Syncs: r.LogSyncs, CPU: r.CPULog}.WriteTime()}
	net, err := r.Geography().Topology()
	if err != nil {
		return d // the run fails with this error when it builds the network
	}
	d.roundTrip = net.LongestRoundTrip().Round(time.Microsecond)
	if r.Loss > 0 {
		d.retransmit = net.RetransmitTimeout
	}
	return d
}

// timeouts returns the given timeouts, with defaults in place of zeros.
func (d delays) timeouts(election, lease, rpc time.Duration) Timeouts {
	const step = 100 * time.Millisecond
	roundUp := func(t time.Duration) time.Duration { return min((t + step - 1).Truncate(step), rng.LongestParam) }
	return newTimeouts(
		cmp.Or(election, max(defaultElectionTimeout, roundUp(defaultElectionTrips*(d.roundTrip+d.logWrite)), roundUp(minElectionRetransmissions*d.retransmit))),
		lease,
		cmp.Or(rpc, max(defaultRPCTimeout, roundUp(defaultRPCTrips*(d.roundTrip+d.retransmit)))))
}

// check rejects timeouts that are too short for the delays, and a lease that can outlast an election.
func (d delays) check(t Timeouts) error {
	trip := d.roundTrip
	vote := trip + d.logWrite.Round(time.Microsecond)
	const network = "the network's round trip"
	for _, c := range []struct {
		setting        string
		value, minimum time.Duration
		cause          string
		delay          time.Duration
	}{
		{"election-timeout", t.Election, max(minElectionTimeout, minElectionTrips*vote), "a round trip and a log write", vote},
		{"lease", t.Lease, max(minLease, minLeaseTrips*trip), network, trip},
		{"rpc-timeout", t.RPC, max(minRPCTimeout, minRPCTrips*trip), network, trip},
	} {
		if c.value < c.minimum {
			return conflictf([]string{c.setting, "network", "region-delay", "fsync", "log-syncs", "cpu-log"}, "%s is too short for %s (%s): want at least %s",
				units.Duration(c.value), c.cause, units.Duration(c.delay), units.Duration(c.minimum))
		}
	}
	if t.Election < minElectionRetransmissions*d.retransmit {
		return conflictf([]string{"election-timeout", "loss", retransmitTimeoutName},
			"%s is too short for %v, which retransmits after %s: want at least %s, a shorter %v, or the fault kind loss instead",
			units.Duration(t.Election), message.Setting("loss"), units.Duration(d.retransmit), units.Duration(minElectionRetransmissions*d.retransmit),
			message.Setting(retransmitTimeoutName))
	}
	if t.Lease >= t.Election {
		return conflictf([]string{"lease", "election-timeout"}, "%s is not below the election timeout, so two leaders could serve at once: want less than %s",
			units.Duration(t.Lease), units.Duration(t.Election))
	}
	return nil
}

// Timeouts returns the timeouts in effect. A run without failure detection sends no heartbeats. Such a run needs the RPC
// timeout only on a very slow network, where another candidate can depose an initially elected leader.
func (fs Faults) Timeouts() Timeouts {
	t := delaysOf(fs.run).timeouts(fs.run.ElectionTimeout, fs.run.Lease, fs.run.RPCTimeout)
	if !fs.Detected() {
		return newTimeouts(defaultElectionTimeout, 0, t.RPC)
	}
	return t
}
