package reports

import "time"

// These names are JSON values and cannot change. Law.Label has their display text.
const (
	lawCPUTime      = "processors are busy for as long as what they did takes, in ns"
	lawRequestParts = "the parts of every latency sum to it (requests where they do not)"
	lawTotalParts   = "the parts of all latencies sum to them, in ns"
	lawLockWaits    = "no latency has more of lock waits than there were, in ns (what is beyond)"
)

// ClientsLaw returns Little's law for a closed loop: each client has a request open or
// pauses, at every moment of the window. spent is how long they did either, together.
func ClientsLaw(clients int, window, spent time.Duration) Law {
	const rounding = 1e-9
	n := float64(clients)
	return NewLaw("clients = throughput × (latency + think time)", n, float64(spent)/float64(window), float64(rounding*n))
}

// UtilisationLaw returns the law that processors are busy with what they are asked for.
// busy is their time as they count it, work what branches and messages were charged with.
func UtilisationLaw(busy, work time.Duration) Law {
	return NewLaw(lawCPUTime, float64(work), float64(busy), 0)
}

// FinishedAttempts returns how many attempts ended in the window.
func (r *Result) FinishedAttempts() uint64 {
	var n uint64
	for i := range r.Classes {
		n += r.Classes[i].AttemptsDone
	}
	return n
}
