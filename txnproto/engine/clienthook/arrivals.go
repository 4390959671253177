package clienthook

import "time"

// Arrivals refines how an open loop assigns its arrivals to regions, generators and sessions.
type Arrivals struct {
	// Cycle is the number of clients after which their assignment to regions repeats. The regions receive
	// arrivals in proportion to their clients in one cycle, even if the last cycle is incomplete. If it is 0,
	// all clients form one cycle.
	Cycle int
	// OneGenerator makes all regions share a generator. A workload that does not use home regions is created
	// for a single generator, and several would insert the same keys.
	OneGenerator bool
	// Rotate gives an arrival to the session that has been idle longest, instead of the one freed last. It
	// is needed if the sessions of a region differ, because a light load would otherwise use only the first few.
	Rotate bool
}

// OriginSetter is implemented by generators whose requests depend on the client, such as on its home shard.
type OriginSetter interface {
	// SetOrigin is called before Next if several regions share the generator. The request is drawn as for that
	// client of a closed loop, which is in the arrival's region. The number can exceed the number of sessions.
	SetOrigin(client uint64)
}

// StartSpread is the default interval over which the start times of a closed loop's clients are spread, so
// that they do not run in lockstep.
const StartSpread = time.Millisecond
