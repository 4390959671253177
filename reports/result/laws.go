package result

import (
	"cmp"
	"time"
)

// Law is a consistency check: a relation that must hold between the measurements of every run.
type Law struct {
	Name      string  `json:"name"`      // the relation that must hold
	Expected  float64 `json:"expected"`  // the value of one side of the relation
	Measured  float64 `json:"measured"`  // the value of the other side
	Tolerance float64 `json:"tolerance"` // the largest error that requests crossing the window's edges can explain
	OK        bool    `json:"ok"`        // whether the two sides differ by no more than the tolerance
}

// NewLaw returns a consistency check with its outcome.
func NewLaw(name string, expected, measured, tolerance float64) Law {
	diff := measured - expected
	return Law{name, expected, measured, tolerance, diff <= tolerance && -diff <= tolerance}
}

// These names are JSON values and cannot change. Law.Label has their display text.
const (
	lawCPUTime      = "processors are busy for as long as what they did takes, in ns"
	LawRequestParts = "the parts of every latency sum to it (requests where they do not)"
	LawTotalParts   = "the parts of all latencies sum to them, in ns"
	LawLockWaits    = "no latency has more of lock waits than there were, in ns (what is beyond)"
)

// ClientsLaw checks Little's law for a closed loop: at every moment of the window, each client either
// has a request in progress or is thinking. spent is the total time of all clients in these two states.
func ClientsLaw(clients int, window, spent time.Duration) Law {
	const rounding = 1e-9
	n := float64(clients)
	return NewLaw("clients = throughput × (latency + think time)", n, float64(spent)/float64(window), float64(rounding*n))
}

// UtilisationLaw checks that the CPUs were busy for exactly the work that they were given. busy is the
// time that the CPUs recorded, and work is the time charged to transactions and messages.
func UtilisationLaw(busy, work time.Duration) Law {
	return NewLaw(lawCPUTime, float64(work), float64(busy), 0)
}

var lawLabels = map[string]string{
	lawCPUTime:      "CPU busy time = CPU work charged (ns)",
	LawRequestParts: "requests whose latency differs from its breakdown",
	LawTotalParts:   "total latency = sum of its breakdown (ns)",
	LawLockWaits:    "lock wait in the breakdown beyond the recorded total (ns)",
}

// Label returns the name of the law for display.
func (l Law) Label() string { return cmp.Or(lawLabels[l.Name], l.Name) }
