package sim

import (
	"cmp"
	"math"
	"slices"
	"time"

	"interleave/internal/base/memo"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
)

// The uncontended latency of each transaction class is measured in a pilot run, which is a short run with one
// client. The pilot run has the main run's workload and hardware, but a fixed protocol and seed. The starvation
// threshold is derived from these latencies, so it does not depend on any other run.
//
// An idle cluster must starve nobody, and a multiple of one mean does not ensure that:
//   - A client next to the data can be a hundred times as fast as the others. Each pilot run is therefore repeated in
//     a distant zone (see pilotZones), and the slower one counts.
//   - A few requests of a class can be far slower than its mean, such as those that leave their region. The threshold
//     is therefore at least idleMargin times the slowest request of any pilot run.
//   - A design can have delays that the fixed protocol lacks, such as an epoch. It then gets a pilot run of its own,
//     which contributes only its slowest request. Only this can make the threshold differ between the protocols of one
//     execution mode.
//
// A rare delay, such as a retransmission timeout or a stalled disk, can multiply that threshold, and so hide the victims of
// conflicts. The pilot runs are then repeated without such delays. That gives the threshold, and the higher one remains
// as Threshold.RareDelayNS for the requests whose latency a rare delay may explain.

const (
	pilotProtocol = "2pl"
	pilotSamples  = 200 // a class has enough samples after this many requests
	designSamples = 40  // the same for the pilot run of a design, which needs no precise mean
	idleMargin    = 3
	minInflation  = 1.25 // rare delays are ignored unless they raise a threshold by this factor

	// These limits are per sample that the pilot run wants.
	pilotOps = 100 // a class also has enough samples after this many operations
	// pilotDraws and pilotDrawOps limit the search for rare classes (see the type pilot). The search ends after
	// skipping pilotDraws programs, or programs with a total of pilotDrawOps operations.
	pilotDraws   = 500
	pilotDrawOps = 5000

	// designEvents ends the pilot run of a design, which may be faulty and never complete a request.
	designEvents = 500_000
)

// aloneSpec returns s with a single client in the given zone, and without faults.
func aloneSpec(s *spec.Run, zone string) spec.Run {
	p := s.Clone()
	p.Clients, p.Rate, p.Think, p.MPL, p.PerClient = 1, 0, rng.Dist{}, 0, 0
	p.Priority, p.ClientZones = "", zone
	// Neither the leaders nor the global ordering may follow the one client.
	l, _ := s.Geography().Zones()
	if !l.IgnoreZones && s.Leaders != "" {
		p.Leaders = l.LeadersSetting()
	}
	if g, _ := s.Geography().Copies(); g != nil && s.Uses("ordering-zone") {
		p.OrderingZone = l.Names[g.Ordering]
	}
	p.DedicatedClients = false // the one client must run every class
	makePilotForeign(&p)
	p.Retry, p.MaxAttempts = client.RetryImmediate, 2
	p.Seed, p.Check, p.DataDir, p.Requests = 1, false, "", 0
	p.Fault, p.Crash, p.ElectionTimeout, p.Lease, p.RPCTimeout = "", "", 0, 0, 0
	p.FailureDetection, p.Deadline = false, ""
	p.AdmissionOrder, p.AttemptTimeout = "", 0
	if p.Replication == "raft" {
		p.Replication = "quorum"
	}
	return p
}

// pilotSpec is like aloneSpec, but has the fixed protocol with its default parts.
func pilotSpec(s *spec.Run, zone string) spec.Run {
	p, byDefault := aloneSpec(s, zone), settingtable.Default
	p.Protocol, p.Param, p.Commit, p.Timestamps = pilotProtocol, nil, byDefault("commit"), client.FromCounter
	p.WritePath, p.Admission, p.LeaderSync = byDefault("write-path"), byDefault("admission"), byDefault("leader-sync")
	// One client's request would wait for what the previous one has left in a blocking log, so the cluster would not be idle.
	p.LogWrites, p.RPCsInFlight = "async", spec.Unset
	p.FullReplication, p.OrderingZone = byDefault("full-replication"), byDefault("ordering-zone")
	if p.Design().MaxStaleness() > 0 {
		p.ReadPath = byDefault("read-path")
	}
	return p
}

// withoutRareDelays returns s without packet loss and without the long tails of its service times, and whether it had any.
func withoutRareDelays(s *spec.Run) (usual spec.Run, found bool) {
	usual, found = s.Clone(), s.Loss > 0
	usual.Loss = 0
	for _, d := range []*rng.Dist{&usual.CPUOp, &usual.CPUCommit, &usual.Fsync, &usual.PageIO, &usual.OracleService} {
		if mean, longTail := trimmedMean(d); longTail {
			*d, found = rng.Constant(mean), true
		}
	}
	if latency, err := rng.ParseDist(s.Network); err == nil {
		if mean, longTail := trimmedMean(&latency); longTail {
			usual.Network, found = mean.String(), true
		}
	}
	return usual, found
}

// trimmedMean returns the mean of the lowest 95% of d, and whether a pilot run may draw a value that is far above it.
func trimmedMean(d *rng.Dist) (mean time.Duration, longTail bool) {
	const percentiles, percent, draws, far = 95, math.MaxUint64 / 100, 100_000, 100
	for i := range uint64(percentiles) {
		mean += d.At(i*percent+percent/2) / percentiles
	}
	mean = max(mean, 1) // a service time of 0 would remove the device
	return mean, d.At(math.MaxUint64-math.MaxUint64/draws)/far > mean
}

// hasOwnDelays reports whether a request of s can wait for a timer or a service that the fixed protocol lacks, whose
// latencies are given.
func hasOwnDelays(s *spec.Run, fixed []idleLatency) bool {
	// Under locking, a read-only request need not wait for the CPU time of its commit. Under validation, it does.
	if slices.ContainsFunc(fixed, func(l idleLatency) bool { return 0 < l.mean && l.mean < s.CPUCommit.Mean() }) {
		return true
	}
	p := txnproto.MustProtocol(s.Protocol)
	return p.System != nil || execmode.Of(p).NeedsAccessSet() || s.Timestamps == client.FromOracle || s.Design().MaxStaleness() > 0
}

// protocolOf returns a run's protocol and its parameters. If fixed is set, that is the built-in
// pilotProtocol, even if another module has registered a replacement.
func protocolOf(s *spec.Run, fixed bool) (*txnproto.Protocol, txnproto.Params, error) {
	if fixed {
		p := txnproto.BuiltinProtocol(pilotProtocol)
		params, err := txnproto.NewParams(p.Name, p.Params, nil)
		return p, params, err
	}
	p, _ := txnproto.ProtocolNamed(s.Protocol) // ProtocolParams, below, returns the error for an unknown name
	params, err := s.Design().Params()
	return p, params, err
}

// idleLatency describes the latency of a class on an idle cluster.
type idleLatency struct {
	mean, slowest time.Duration
	gaveUp        bool // The protocol aborted every attempt of some request, for a reason of its own.
}

func (l idleLatency) threshold() time.Duration {
	return max(metric.StarvationFactor*l.mean, idleMargin*l.slowest)
}

// pilotKey contains everything that determines the result of a pilot run.
type pilotKey struct {
	identity   string
	generators int
	primary    int
	samples    int
	ownDesign  bool
}

// pilots lets runs that differ only in protocol or seed share a pilot run.
var pilots memo.Cache[pilotKey, []idleLatency]

// measureUncontended sets the uncontended latency and the starvation threshold of each class. The latency is 0 for a
// class that did not occur in the pilot run.
func (r *run) measureUncontended() (err error) {
	if r.uncontended, r.thresholds, err = r.pilotThresholds(&r.spec); err != nil {
		return err
	}
	if err := r.measurePhases(); err != nil {
		return err
	}
	r.slowestUncontended = slices.Max(r.uncontended)
	return nil
}

// pilotThresholds returns the uncontended latency and the starvation threshold of each class under s.
func (r *run) pilotThresholds(s *spec.Run) (uncontended []time.Duration, thresholds []result.Threshold, err error) {
	// The length of the run and its progress checks depend on the uncontended latency, which must include every delay.
	if uncontended, thresholds, err = r.runPilots(s); err != nil {
		return nil, nil, err
	}

	// Under the rule "late", the threshold alone must keep a rare delay from starving a request.
	usual, found := withoutRareDelays(s)
	if !found || s.Get("starvation-rule") == result.RuleLate {
		return uncontended, thresholds, nil
	}
	_, lower, err := r.runPilots(&usual)
	for k, t := range lower {
		t.RareDelayNS = thresholds[k].AfterNS
		if t.AfterNS > 0 && float64(t.RareDelayNS) > minInflation*float64(t.AfterNS) {
			thresholds[k] = t
		}
	}
	return uncontended, thresholds, err
}

// runPilots returns the mean latency of each class in the first pilot run of s, and its threshold over all of them.
func (r *run) runPilots(s *spec.Run) (means []time.Duration, thresholds []result.Threshold, err error) {
	var idle []idleLatency
	for i, zone := range pilotZones(s) {
		classes, err := r.idleLatencies(pilotSpec(s, zone), &pilot{samples: pilotSamples})
		if err != nil {
			return nil, nil, err
		}
		if i == 0 {
			idle = make([]idleLatency, len(classes))
			for _, c := range classes {
				means = append(means, c.mean)
			}
		}
		own := classes
		if hasOwnDelays(s, classes) && s.StarvationAfter == 0 {
			if own, err = r.idleLatencies(aloneSpec(s, zone), &pilot{samples: designSamples, ownDesign: true}); err != nil {
				return nil, nil, err
			}
		}
		for k := range idle {
			idle[k].mean = max(idle[k].mean, classes[k].mean)
			idle[k].slowest = max(idle[k].slowest, classes[k].slowest, own[k].slowest)
		}
	}
	return means, thresholdsOf(idle, s.StarvationAfter), nil
}

// idleLatencies returns the latency of each class under s, from a pilot run or from the cache.
func (r *run) idleLatencies(s spec.Run, observer *pilot) ([]idleLatency, error) {
	observer.generators, observer.primary = r.generators(), r.spec.Geography().PrimaryZones()[0]
	if r.opt.pilotLimit > 0 {
		observer.samples = min(observer.samples, r.opt.pilotLimit)
	}
	key := pilotKey{s.Identity(), observer.generators, observer.primary, observer.samples, observer.ownDesign}
	if latencies, ok := pilots.Get(key); ok {
		return latencies, nil
	}
	p := &run{ctx: r.ctx, spec: s, pilot: observer}
	latencies, err := p.runPilot()
	if err == nil && p.driver.stop != stopInterrupted {
		pilots.Put(key, latencies)
	}
	return latencies, err
}

// runPilot executes a pilot run, and returns the latency of each class.
func (r *run) runPilot() ([]idleLatency, error) {
	if err := r.assemble(); err != nil {
		return nil, err
	}
	defer r.workloads.Close()
	if err := r.repl.Start(); err != nil {
		return nil, err
	}
	if r.driver.drive(r.cluster.Led, 1, spec.ElectionBound) {
		r.clients.Start()
		events := 0
		r.driver.drive(func() bool {
			events++
			return r.pilot.done() || r.driver.allDone() || r.pilot.ownDesign && events > designEvents
		}, 1, rng.LongestParam)
	}
	latencies := make([]idleLatency, len(r.pilot.classes))
	for i, c := range r.pilot.classes {
		latencies[i] = idleLatency{c.mean(), c.slowest, c.gaveUp}
	}
	return latencies, r.repl.Close()
}

// thresholdsOf returns the starvation threshold of each class, which is given unless that is 0. A class without an
// uncontended latency gets the threshold of the slowest class.
func thresholdsOf(classes []idleLatency, given time.Duration) (all []result.Threshold) {
	var highest time.Duration
	for _, c := range classes {
		highest = max(highest, c.threshold())
	}
	for _, c := range classes {
		all = append(all, result.Threshold{UncontendedNS: int64(c.mean), AfterNS: int64(cmp.Or(given, c.threshold(), highest))})
	}
	return all
}

// pilot acts as the workload, the request generator and the observer for the client of a pilot run, which measures
// uncontended latency. It skips the programs of classes that already have enough samples, so that rare classes are
// measured too.
type pilot struct {
	txnproto.Workload
	generators int  // number of generators in the main run; the workload's data may depend on this number
	primary    int  // the zone of the main run's services
	samples    int  // number of requests to measure in each class
	ownDesign  bool // the run has the main run's protocol and parts
	source     txnproto.Generator
	classes    []pilotClass
	skipped    int
	skippedOps int
}

type pilotClass struct {
	ended, committed, ops    int
	endedTime, committedTime time.Duration
	slowest                  time.Duration
	gaveUp                   bool
}

func (p *pilot) needsMore(c pilotClass) bool {
	return c.ended < p.samples && c.ops < p.samples*pilotOps
}

// mean returns the mean latency of the committed requests. It leaves out the requests that rolled back, because they
// skip the cost of a commit. If no request committed, it returns the mean latency of all requests.
func (c *pilotClass) mean() time.Duration {
	if c.committed > 0 {
		return c.committedTime / time.Duration(c.committed)
	}
	return c.endedTime / time.Duration(max(c.ended, 1))
}

func (p *pilot) done() bool {
	return p.skipped >= p.samples*pilotDraws || p.skippedOps >= p.samples*pilotDrawOps || !slices.ContainsFunc(p.classes, p.needsMore)
}

// Generator implements txnproto.Workload.
func (p *pilot) Generator(seed rng.Seed, name string, id txnproto.ClientID) txnproto.Generator {
	p.source, p.classes = p.Workload.Generator(seed, name, id), make([]pilotClass, len(p.Classes()))
	return p
}

// Next implements txnproto.Generator.
func (p *pilot) Next(program txnproto.Program) txnproto.Program {
	for {
		program = p.source.Next(program)
		c := &p.classes[program.Class()]
		if p.needsMore(*c) || p.done() {
			return program
		}
		p.skipped++
		p.skippedOps += c.ops / c.ended
	}
}

// AttemptEnded implements client.Observer.
func (p *pilot) AttemptEnded(*client.AttemptRecord) {}

// RequestEnded implements client.Observer.
func (p *pilot) RequestEnded(r *client.RequestRecord) {
	c, latency := &p.classes[r.Class], r.End.Sub(r.Arrival)
	c.ended, c.ops, c.endedTime = c.ended+1, c.ops+r.Ops, c.endedTime+latency
	c.slowest = max(c.slowest, latency)
	c.gaveUp = c.gaveUp || r.Ending == client.EndGivenUp && r.Reason >= txnproto.NumReasons
	if r.Ending == client.EndCommitted {
		c.committed, c.committedTime = c.committed+1, c.committedTime+latency
	}
}
