// Package plot has the measures and the scales of the charts that compare protocols. The figures, the HTML report and
// the web UI draw in different ways, but take from here what they draw, and where.
package plot

import (
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Measure is a metric that is charted.
type Measure struct {
	By   rank.By
	Kind string // the name of its charts; see settingtable.FigureKinds
}

// The measures of every comparison.
var (
	Throughput = Measure{rank.ByThroughput, "throughput"}
	AbortRate  = Measure{rank.ByAbortRate, "aborts"}
	Latency    = Measure{rank.ByP99, "latency"}
	Starvation = Measure{rank.ByStarved, "starvation"}

	Main = []Measure{Throughput, AbortRate, Latency, Starvation}
)

// The measures of runs with deadlines. Like the charts of any ranked metric, theirs are always drawn.
var (
	Goodput = Measure{rank.ByGoodput, "metric goodput"}
	Missed  = Measure{rank.ByMissed, "metric missed"}
)

// MainFor returns the main measures, beginning with the one that is ranked by default. A deadline usually hides starvation.
func MainFor(deadlines bool) []Measure {
	if deadlines {
		return []Measure{Goodput, Missed, AbortRate, Latency}
	}
	return Main
}

// In returns the measure for one class of transactions.
func (m Measure) In(class string) Measure { return Measure{m.By.OfClass(class), m.Kind} }

// Of returns the mean over runs that differ only in their seeds, as a ranking by the metric has it. ok is false unless
// Result.Measure defines the metric in every run.
func (m Measure) Of(runs []*result.Result) (mean result.Interval, ok bool) {
	if len(runs) == 0 {
		return result.Interval{Half: stats.NoInterval}, false
	}
	v := rank.NewVariant("", m.By, runs)
	return v.Value, !v.Undefined
}

// Ratio is like Of, but divides by the value of the runs base.
func (m Measure) Ratio(runs, base []*result.Result) (ratio result.Interval, ok bool) {
	return rank.NewVariant("", m.By, runs).RatioTo(rank.NewVariant("", m.By, base))
}
