package rank

import (
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// WithoutEffect returns the swept settings and parameters whose values all give the same runs. A spec refuses such a sweep
// if it can foresee that, but an effect may also depend on events that never occur, such as a deadlock.
func (c *Comparison) WithoutEffect() (names []string) {
	columns := c.Columns()
	for _, name := range columns {
		// Two protocols may coincide, and a fault without effect has a caveat.
		if !slices.Contains([]string{"protocol", "seed", "fault"}, name) && c.changesNoRun(name, columns) {
			names = append(names, name)
		}
	}
	return names
}

// changesNoRun reports whether some runs differ in one of the columns alone, and all such runs are the same.
func (c *Comparison) changesNoRun(name string, columns []string) bool {
	first, varied := map[string]*result.Result{}, false
	for _, r := range c.Results {
		others := runset.Key(r, columns, name)
		switch o := first[others]; {
		case o == nil:
			first[others] = r
		case !sameRun(r, o):
			return false
		case r.Setting(name) != o.Setting(name):
			varied = true
		}
	}
	return varied
}

// sameRun also compares what a setting can change without any event, as a threshold does.
func sameRun(r, o *result.Result) bool {
	sameEvents := r.Digest != "" && r.Digest == o.Digest && r.Throughput == o.Throughput && r.Latency == o.Latency
	return sameEvents && r.Starved == o.Starved && r.Outcome() == o.Outcome()
}
