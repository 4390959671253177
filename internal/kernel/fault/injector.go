package fault

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
)

// Cluster is what the injector does to nodes, beyond changing their Conditions. Crash, Restart and
// SlowDisk also take the site of a service.
type Cluster interface {
	// Leader returns the node that leads a shard or, if none does, the one that led it last.
	Leader(shard int) (node int)
	// Replica returns the node of a shard's i-th replica.
	Replica(shard, i int) (node int)
	// ServiceLeader is Leader for a service that is elected among several machines, and returns a site.
	ServiceLeader(name string) (site int, elected bool)
	// Crash stops a node that is up.
	Crash(node int)
	// Restart recovers a crashed node from its stores.
	Restart(node int)
	// SlowDisk sets the slowdown of a node's log disk; 1 is normal speed.
	SlowDisk(node int, factor float64)
}

// Clients is what the injector does to clients.
type Clients interface {
	// Kill stops a live client without notice to the nodes.
	Kill(client int)
	// Revive restarts a dead client.
	Revive(client int)
}

// Config connects an injector to a run.
type Config struct {
	Loop        *event.Loop
	Conditions  *Conditions
	Shape       Shape
	ClientSites int           // they follow the nodes' sites, and precede the services'; later sites are never affected
	SiteZones   []netsim.Zone // by site; needed if Shape has zones
	Cluster     Cluster
	Clients     Clients // if nil, plans with client-death are refused
	// OnChange, if not nil, is called before a fault starts or heals, with its index in the log and its record.
	OnChange func(int, Record)
}

// Injector starts and heals the faults of a plan. Overlapping faults are reference-counted: a
// node restarts when the last crash or kill that covers it ends. A nil *Injector has an empty plan.
type Injector struct {
	cfg     Config
	plan    Plan
	origin  event.Time
	state   []faultState // by index in the plan
	log     []Record
	stopped bool

	stops     []int       // crashes and kills in effect, by site
	slowdowns [][]float64 // in effect, by site
	deaths    map[int]int // in effect, by client
}

type faultState struct {
	started bool
	record  int    // index in the log
	heal    func() // nil unless the fault is in effect
}

// Inject schedules a plan, whose times count from now.
func Inject(plan Plan, cfg Config) (*Injector, error) {
	if err := plan.Check(cfg.Shape); err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(plan, func(f Fault) bool { return f.Kind == ClientDeath }); i >= 0 && cfg.Clients == nil {
		return nil, fmt.Errorf("%q: the clients of this run cannot be killed", plan[i])
	}
	in := &Injector{
		cfg: cfg, plan: plan, origin: cfg.Loop.Now(), state: make([]faultState, len(plan)),
		deaths: map[int]int{},
	}
	in.stops, in.slowdowns = make([]int, in.siteCount()), make([][]float64, in.siteCount())
	// Ends are scheduled first, so that at equal times they precede starts in any order of the plan.
	hStart, hEnd := cfg.Loop.Handle("fault.start", in.start), cfg.Loop.Handle("fault.end", in.end)
	for i, f := range plan {
		if f.Duration > 0 {
			cfg.Loop.At(in.origin.Add(f.At+f.Duration), hEnd, uint64(i))
		}
	}
	for i, f := range plan {
		cfg.Loop.At(in.origin.Add(f.At), hStart, uint64(i))
	}
	return in, nil
}

func (in *Injector) elapsed() time.Duration { return in.cfg.Loop.Now().Sub(in.origin) }

func (in *Injector) start(i uint64) {
	if in.stopped {
		return
	}
	f := in.plan[i]
	on := in.resolve(f)
	in.log = append(in.log, Record{Fault: f, Targets: on.text, Nodes: on.nodes, NoEffect: on.empty, Start: in.elapsed()})
	in.notify(len(in.log) - 1)
	in.state[i] = faultState{started: true, record: len(in.log) - 1, heal: f.Kind.apply(in, f.Value, on)}
}

func (in *Injector) end(i uint64) {
	s := &in.state[i]
	if heal := s.heal; heal != nil {
		s.heal = nil
		in.log[s.record].End, in.log[s.record].Healed = in.elapsed(), true
		in.notify(s.record)
		heal()
	}
}

func (in *Injector) notify(record int) {
	if f := in.cfg.OnChange; f != nil {
		f(record, in.log[record])
	}
}

// HealTemporary cancels the faults that have not started, and heals those that have a duration.
func (in *Injector) HealTemporary() { in.stop(func(Fault) bool { return false }) }

// Stop is HealTemporary, and also heals the faults without a duration, except crashes and kills.
func (in *Injector) Stop() { in.stop(func(f Fault) bool { return !f.Kind.StopsNodes() }) }

func (in *Injector) stop(alsoHeal func(Fault) bool) {
	if in == nil {
		return
	}
	in.stopped = true
	for i, f := range in.plan {
		if f.Duration > 0 || alsoHeal(f) {
			in.end(uint64(i))
		}
	}
}

// Slowdown returns the largest factor by which a log disk is slowed, or 1.
func (in *Injector) Slowdown() float64 {
	largest := 1.0
	for _, factors := range in.slowdowns {
		largest = max(largest, combinedSlowdown(factors))
	}
	return largest
}

// Log returns the faults that have started, in that order.
func (in *Injector) Log() []Record {
	if in == nil {
		return nil
	}
	log := slices.Clone(in.log)
	for i := range log {
		if !log[i].Healed {
			log[i].End = in.elapsed()
		}
	}
	return log
}

// NotStarted returns the faults that have not started.
func (in *Injector) NotStarted() Plan {
	return in.filter(func(s faultState) bool { return !s.started })
}

// Active returns the faults in effect.
func (in *Injector) Active() Plan {
	return in.filter(func(s faultState) bool { return s.heal != nil })
}

func (in *Injector) filter(keep func(faultState) bool) Plan {
	if in == nil {
		return nil
	}
	var kept Plan
	for i, f := range in.plan {
		if keep(in.state[i]) {
			kept = append(kept, f)
		}
	}
	return kept
}
