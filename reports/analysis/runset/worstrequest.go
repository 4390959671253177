package runset

import "interleave/reports/result"

// WorstRequest returns the slowest starved request that a result lists, preferring one of the given class. It returns
// the zero value if the result lists none that has started.
func WorstRequest(r *result.Result, class string) (worst result.Starved) {
	for _, s := range r.StarvedBy {
		switch {
		case s.Attempts == 0: // It never left the queue.
		case s.Class == class:
			return s
		case worst.Attempts == 0:
			worst = s
		}
	}
	return worst
}
