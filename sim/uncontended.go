package sim

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/sim/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// The uncontended latency of each transaction class is measured in a pilot run, which is a short run with one
// client. The pilot run has the main run's workload and hardware, but a fixed protocol and seed. The starvation
// threshold is derived from these latencies. It is therefore the same for every protocol in one execution mode, and
// does not depend on any other run.

const (
	pilotProtocol = "2pl"
	pilotSamples  = 200    // a class has enough samples after this many requests
	pilotOps      = 20_000 // a class also has enough samples after this many operations
	// pilotDraws and pilotDrawOps limit the search for rare classes (see the type pilot). The search ends after
	// skipping pilotDraws programs, or programs with a total of pilotDrawOps operations.
	pilotDraws   = 100_000
	pilotDrawOps = 1e6
)

// pilotSpec returns the spec of the pilot run for s.
func pilotSpec(s *spec.Run) spec.Run {
	p, byDefault := s.Clone(), settingtable.Default
	p.Protocol, p.Param, p.Commit, p.Timestamps = pilotProtocol, nil, byDefault("commit"), client.FromCounter
	p.WritePath, p.Admission, p.LeaderSync = byDefault("write-path"), byDefault("admission"), byDefault("leader-sync")
	p.FullReplication, p.OrderingZone = byDefault("full-replication"), byDefault("ordering-zone")
	if p.MaxStaleness() > 0 {
		p.ReadPath = byDefault("read-path")
	}
	p.Clients, p.Rate, p.Think, p.MPL, p.PerClient = 1, 0, rng.Dist{}, 0, 0
	p.Priority, p.ClientZones = "", pilotZone(s)
	makePilotForeign(&p)
	p.Retry, p.MaxAttempts = client.RetryImmediate, 2
	p.Seed, p.Check, p.DataDir, p.Requests = 1, false, "", 0
	p.Fault, p.Crash, p.ElectionTimeout, p.Lease, p.RPCTimeout = "", "", 0, 0, 0
	p.FailureDetection = false
	if p.Replication == "raft" {
		p.Replication = "quorum"
	}
	return p
}

// protocolOf returns a run's protocol and its parameters. A pilot run always uses the built-in
// pilotProtocol, even if another module has registered a replacement.
func protocolOf(s *spec.Run, pilot bool) (*txnproto.Protocol, txnproto.Params, error) {
	if pilot {
		p := txnproto.BuiltinProtocol(pilotProtocol)
		params, err := txnproto.NewParams(p.Name, p.Params, nil)
		return p, params, err
	}
	p, _ := txnproto.ProtocolNamed(s.Protocol) // ProtocolParams, below, returns the error for an unknown name
	params, err := s.ProtocolParams()
	return p, params, err
}

// pilotKey contains everything that determines the result of a pilot run.
type pilotKey struct {
	identity   string
	generators int
}

// pilotCache holds the results of pilot runs, so that runs that differ only in protocol or seed share a pilot run.
type pilotCache struct {
	mu        sync.Mutex
	latencies map[pilotKey][]time.Duration
}

const pilotCacheSize = 32

var pilots pilotCache

func (c *pilotCache) get(k pilotKey) ([]time.Duration, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	latencies, ok := c.latencies[k]
	return latencies, ok
}

func (c *pilotCache) put(k pilotKey, latencies []time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.latencies == nil || len(c.latencies) == pilotCacheSize {
		c.latencies = map[pilotKey][]time.Duration{}
	}
	c.latencies[k] = latencies
}

// measureUncontended sets the uncontended latency of each class, from a pilot run or from the cache. The
// latency is 0 for a class that did not occur in the pilot run.
func (r *run) measureUncontended() (err error) {
	p := &run{ctx: r.ctx, spec: pilotSpec(&r.spec), pilot: &pilot{generators: r.generators()}}
	key := pilotKey{p.spec.Identity(), p.pilot.generators}
	latencies, ok := pilots.get(key)
	if !ok {
		if latencies, err = p.runPilot(); err != nil {
			return err
		}
		if p.driver.stop != stopInterrupted {
			pilots.put(key, latencies)
		}
	}
	r.uncontended, r.slowestUncontended = latencies, slices.Max(latencies)
	return nil
}

// runPilot executes a pilot run, and returns the mean latency of each class.
func (r *run) runPilot() ([]time.Duration, error) {
	if err := r.assemble(); err != nil {
		return nil, err
	}
	defer r.closeWorkload()
	if err := r.repl.Start(); err != nil {
		return nil, err
	}
	if r.driver.drive(r.cluster.Led, 1, spec.ElectionBound) {
		r.clients.Start()
		r.driver.drive(func() bool { return r.pilot.done() || r.driver.allDone() }, 1, rng.LongestParam)
	}
	latencies := make([]time.Duration, len(r.pilot.classes))
	for i := range latencies {
		latencies[i] = r.pilot.classes[i].mean()
	}
	return latencies, r.repl.Close()
}

// thresholds returns the starvation threshold of each class. A class without an uncontended latency gets
// the threshold of the slowest class.
func (r *run) thresholds() []reports.Threshold {
	var all []reports.Threshold
	for _, latency := range r.uncontended {
		after := r.spec.StarvationAfter
		if after == 0 {
			after = metric.StarvationFactor * cmp.Or(latency, r.slowestUncontended)
		}
		all = append(all, reports.Threshold{UncontendedNS: int64(latency), AfterNS: int64(after)})
	}
	return all
}

// pilot acts as the workload, the request generator and the observer for the client of a pilot run, which measures
// uncontended latency. It skips the programs of classes that already have enough samples, so that rare classes are
// measured too.
type pilot struct {
	txnproto.Workload
	generators int // number of generators in the main run; the workload's data may depend on this number
	source     txnproto.Generator
	classes    []pilotClass
	skipped    int
	skippedOps int
}

type pilotClass struct {
	ended, committed, ops    int
	endedTime, committedTime time.Duration
}

func (c *pilotClass) enough() bool { return c.ended >= pilotSamples || c.ops >= pilotOps }

// mean returns the mean latency of the committed requests. It leaves out the requests that rolled back, because they
// skip the cost of a commit. If no request committed, it returns the mean latency of all requests.
func (c *pilotClass) mean() time.Duration {
	if c.committed > 0 {
		return c.committedTime / time.Duration(c.committed)
	}
	return c.endedTime / time.Duration(max(c.ended, 1))
}

func (p *pilot) done() bool {
	return p.skipped >= pilotDraws || p.skippedOps >= pilotDrawOps || !slices.ContainsFunc(p.classes, func(c pilotClass) bool { return !c.enough() })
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
		if !c.enough() || p.done() {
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
	if r.Ending == client.EndCommitted {
		c.committed, c.committedTime = c.committed+1, c.committedTime+latency
	}
}
