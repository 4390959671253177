package tunereport

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/stats"
)

// Gained reports whether the tuned configuration is known to be preferable to the default.
func (s Status) Gained() bool { return s == Improved || s == Feasible }

// Acceptable reports whether the tuned configuration meets every constraint.
func (s Status) Acceptable() bool { return s.Gained() || s == NotSignificant || s == Unchanged }

// Failed reports whether the tuned configuration is known not to be acceptable.
func (s Status) Failed() bool { return s == Infeasible || s == Unstable }

// Valid reports whether s is one of the statuses.
func (s Status) Valid() bool { return s.Acceptable() || s.Failed() || s == Inconclusive }

// Detail is a special case of a Status. It is derived from a report, and not stored.
type Detail int

// The special cases.
const (
	NoDetail      Detail = iota
	TooLittleData        // the runs are too short to show that a configuration is stable
	Stabilized           // the default is rejected, and the tuned configuration is not
	DefaultMisses        // the default misses a constraint, although within the noise
)

// Detail returns the special case that applies to a search.
func (b *Best) Detail() Detail {
	switch {
	case b.Status == NotSignificant && b.Default.TooShort, b.ChoiceIsUnproven():
		return TooLittleData
	case b.Status == Feasible && b.Default.ClearlyRejected():
		return Stabilized
	case b.Status == NotSignificant && b.Reason != OtherWork && b.Reason != Withheld && b.Reason != TradeOff && slices.ContainsFunc(b.Default.Checks, func(c Check) bool { return !c.Met }):
		return DefaultMisses
	default:
		return NoDetail
	}
}

// ChoiceIsUnproven reports whether the search chose a configuration whose runs are too short to show that it is stable.
// The default may have taken its place, but has not beaten it.
func (b *Best) ChoiceIsUnproven() bool {
	return b.Tuned.TooShort || b.Discarded != nil && b.Discarded.TooShort
}

// ClearlyRejected reports whether the configuration is rejected for another reason than the length of its runs.
func (c *Configuration) ClearlyRejected() bool { return c.Rejected != "" && !c.TooShort }

// ExcludesZero reports whether a difference has a confidence interval, and 0 lies outside it.
func ExcludesZero(d stats.Interval) bool { return d.Half >= 0 && math.Abs(d.Mean) > d.Half }

// Significant reports whether the effect on m was measured on the same work, and its confidence interval excludes 0.
func (e *Effect) Significant(m *Metric) bool {
	return !e.OtherWork && ExcludesZero(e.Corrected[m.Name])
}

// Winner returns the label of the protocol that leads, or "" if neither does.
func (l Lead) Winner() string {
	if l.Significant && l.Reason == "" {
		return l.First
	}
	return ""
}

// Gain returns the size of a significant gain in the objective m: a difference for a share, and otherwise relative to
// the default. It returns 0 if there is none, or if its size is undefined.
func (b *Best) Gain(m *Metric) float64 {
	base := b.Default.Metrics[m.Name].Mean
	if m.Unit == Share {
		base = 1
	}
	if b.Status != Improved || b.Change == nil || base == 0 {
		return 0
	}
	return math.Abs(b.Change.Mean / base)
}

// loss returns a value of m with the sign that makes lower better.
func (m *Metric) loss(v float64) float64 {
	if m.Maximize {
		return -v
	}
	return v
}

// Front returns the Pareto front, ordered from the best x to the best y. It ignores rejected configurations.
func Front(points []Point, mx, my *Metric) []Point {
	loss := func(p Point, m *Metric) float64 { return m.loss(p.Means[m.Name]) }
	var front []Point
	for _, p := range slices.SortedStableFunc(slices.Values(points), func(a, b Point) int {
		return cmp.Or(cmp.Compare(loss(a, mx), loss(b, mx)), cmp.Compare(loss(a, my), loss(b, my)))
	}) {
		if p.Means != nil && (front == nil || loss(p, my) < loss(front[len(front)-1], my)) {
			front = append(front, p)
		}
	}
	return front
}
