package clienthook

import (
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Progress is the point of a run at which a request arrives.
type Progress struct {
	Elapsed time.Duration // since the clients started
	Phase   int           // the index in Changes.Phases, or 0
	// Rounds is the number of requests that all clients together have drawn, per client. It is valid if HasRounds is set.
	Rounds    uint64
	HasRounds bool
}

// ProgressSetter is implemented by generators whose requests change in the course of a run. A generator knows no clock, so
// the clients tell it where the run stands.
type ProgressSetter interface {
	// SetProgress is called before Next.
	SetProgress(Progress)
}

// Changes says how the load changes over time. The arrival rate of an open loop changes by Overload.Surges.
type Changes struct {
	Phases []Phase // in order of time, from 0; may be nil
}

// Phase has the settings of a closed loop's clients from a time on.
type Phase struct {
	From    time.Duration
	Clients int // the clients with lower IDs are active
	Think   rng.Dist
}

// Successor is implemented by generators that can take over from a generator of the same client in another phase, whose
// workload may have other parameters.
type Successor interface {
	// Succeed continues the numbering of previous, so that new rows keep getting unused keys. Next then also accepts the
	// programs of previous for recycling.
	Succeed(previous txnproto.Generator)
	// SetWeights makes the generator draw the class of each request with these weights.
	SetWeights(byClass []float64)
}

// Joiner is implemented by workloads with a state or an invariant that depends on the requests of all phases.
type Joiner interface {
	// Join is called before the first generator is created. The workloads include the receiver, and have its type and its
	// data. Afterwards the receiver's Check and Committed cover them all.
	Join(all []txnproto.Workload)
}
