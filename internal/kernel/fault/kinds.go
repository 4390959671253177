package fault

import (
	"slices"
	"time"
)

// Kind is one kind of fault. The parser, the injector, the fuzzer and the help all derive from
// the registry of kinds.
type Kind struct {
	Name  string
	Help  string
	Scope Scope
	Value *Value // nil: it takes none
	// Example is a fault of this kind that the default cluster accepts. A surge also needs an open loop.
	Example string

	// apply puts the fault into effect and returns the function that heals it.
	apply func(in *Injector, value float64, on *resolved) (heal func())
}

// The kinds that other code treats specially.
var (
	Crash = &Kind{
		Name: "crash", Scope: ScopeNodes, Example: "crash:leader0@1s+2s",
		Help:  "nodes stop silently and lose their memory and unsynced writes; they restart after DURATION, or never without one",
		apply: (*Injector).crash,
	}
	Kill = &Kind{
		Name: "kill", Scope: ScopeNodes, Example: "kill:leader0@1s+2s",
		Help:  "as crash, but only the nodes' processes die, as after SIGKILL: their hosts reset connections, so nobody waits for the RPC timeout; not for services",
		apply: (*Injector).kill,
	}
	ClockJump = &Kind{
		Name: "clock-jump", Scope: ScopeNodes, Example: "clock-jump=-200ms:leader0@1s+2s",
		Help: "node clocks jump by OFFSET, and jump back at the end",
		Value: &Value{
			Name: "OFFSET", unit: unitDuration, signed: true,
			byDefault: float64(200 * time.Millisecond), least: float64(time.Microsecond), most: float64(time.Minute),
			drawn: [2]float64{float64(time.Millisecond), float64(time.Minute)},
		},
		apply: (*Injector).jumpClocks,
	}
	ClientDeath = &Kind{
		Name: "client-death", Scope: ScopeClients, Example: "client-death:c1+c2@1s+2s",
		Help:  "clients die without releasing their locks; they restart at the end",
		apply: (*Injector).killClients,
	}
	Surge = &Kind{
		Name: "surge", Scope: ScopeArrivals, Example: "surge=3:clients@2s+1s",
		Help:  "the arrival rate of an open loop is multiplied by FACTOR",
		Value: &Value{Name: "FACTOR", unit: unitFactor, byDefault: 3, least: 1.01, most: MaxSurge, drawn: [2]float64{2, 20}},
		// The clients follow Plan.Surges, because a surge also shortens the gap that was drawn before it.
		apply: func(*Injector, float64, *resolved) func() { return func() {} },
	}
)

var kinds = []*Kind{
	Crash,
	Kill,
	{
		Name: "partition", Scope: ScopeCut, Example: "partition:leader0@1s+2s",
		Help:  "all messages between two sides are dropped",
		apply: (*Injector).cut,
	},
	{
		Name: "one-way", Scope: ScopeCut, Example: "one-way:leader0/nodes@1s+2s",
		Help: "messages from side A to side B are dropped; those from B to A arrive",
		apply: func(in *Injector, _ float64, on *resolved) func() {
			return in.addLinkFaults(LinkFault{From: on.a, To: on.b, Loss: 1})
		},
	},
	{
		Name: "bridge", Scope: ScopeBridge, Example: "bridge:follower0@1s+2s",
		Help:  "the other nodes split into two halves, which both still reach the target and the clients",
		apply: (*Injector).cut,
	},
	{
		Name: "pause", Scope: ScopeNodes, Example: "pause:leader0@1s+2s",
		Help:  "nodes freeze, as after SIGSTOP or in a long garbage collection; their clocks keep running",
		apply: (*Injector).pause,
	},
	{
		Name: "loss", Scope: ScopeLinks, Example: "loss=0.1:all@1s+2s",
		Help:  "messages are dropped with probability P; unlike with --loss, the transport does not retransmit them",
		Value: probability(0.5),
		apply: func(in *Injector, p float64, on *resolved) func() {
			return in.addLinkFaults(bothWays(LinkFault{Loss: p}, on.a, on.b)...)
		},
	},
	{
		Name: "delay", Scope: ScopeLinks, Example: "delay=50ms:n2@1s+2s",
		Help: "messages are delayed by up to D, uniformly at random, which reorders them",
		Value: &Value{
			Name: "D", unit: unitDuration,
			byDefault: float64(50 * time.Millisecond), least: float64(time.Microsecond), most: float64(time.Minute),
			drawn: [2]float64{float64(100 * time.Microsecond), float64(time.Second)},
		},
		apply: func(in *Injector, d float64, on *resolved) func() {
			return in.addLinkFaults(bothWays(LinkFault{Delay: time.Duration(d)}, on.a, on.b)...)
		},
	},
	{
		Name: "duplicate", Scope: ScopeLinks, Example: "duplicate=0.1:all@1s+2s",
		Help:  "messages arrive twice with probability P",
		Value: probability(1),
		apply: func(in *Injector, p float64, on *resolved) func() {
			return in.addLinkFaults(bothWays(LinkFault{Duplicate: p}, on.a, on.b)...)
		},
	},
	{
		Name: "slow-disk", Scope: ScopeNodes, Example: "slow-disk=100:leader0@1s+2s",
		Help:  "log disk syncs take FACTOR times as long",
		Value: &Value{Name: "FACTOR", unit: unitFactor, byDefault: 100, least: 1.1, most: maxSlowdown, drawn: [2]float64{2, 1000}},
		apply: (*Injector).slowDisks,
	},
	ClockJump,
	ClientDeath,
	Surge,
}

// MaxSurge bounds the factor of the arrival rate, including the product of overlapping surges.
const MaxSurge = 1000

// maxSlowdown bounds a disk's slowdown, including the product of overlapping faults.
const maxSlowdown = 10_000

func probability(mostDrawn float64) *Value {
	return &Value{Name: "P", unit: unitProbability, byDefault: 0.1, least: 1e-6, most: 1, drawn: [2]float64{0.01, mostDrawn}}
}

// Kinds returns the registry, in the order of the help.
func Kinds() []*Kind { return slices.Clone(kinds) }

// StopsNodes reports whether the kind's targets lose their memory. Without a duration they never restart.
func (k *Kind) StopsNodes() bool { return k == Crash || k == Kill }

// Silences reports whether the fault can keep a node's messages from another for as long as it lasts.
func (f Fault) Silences() bool {
	k := f.Kind
	return k.StopsNodes() || k.Scope == ScopeCut || k.Scope == ScopeBridge || k.Name == "pause" || k.Name == "loss"
}

// Lengthen estimates how long a request takes under a fault that slows it down, given its normal latency.
func (f Fault) Lengthen(latency time.Duration) time.Duration {
	const messagesInRequest = 8
	switch f.Kind.Name {
	case "slow-disk":
		return time.Duration(f.Value * float64(latency))
	case "delay":
		return latency + messagesInRequest*f.Kind.Value.span(f.Value)/2
	default:
		return latency
	}
}

// Form returns the kind's syntax.
func (k *Kind) Form() string {
	form := k.Name
	if k.Value != nil {
		form += "[=" + k.Value.Name + "]"
	}
	return form + ":TARGET@TIME[+DURATION]"
}
