// Package chartkind names the kinds of charts. It is separate from package charts so that the
// settings do not import the drawing code.
package chartkind

// All returns the kinds, in the order in which they are drawn.
func All() []string {
	return []string{"throughput", "aborts", "latency", "starvation", "time", "reasons", "keys", "over-time", "load-curve", "latency-cdf", "map"}
}
