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
	NoDetail             Detail = iota
	TooLittleData               // the runs are too short to show that a configuration is stable
	Stabilized                  // the default is rejected, and the tuned configuration is not
	DefaultMayBeFeasible        // the doubt is about a constraint, and the change may well be significant
)

// Detail returns the special case that applies to a search.
func (b *Best) Detail() Detail {
	switch {
	case b.Status == NotSignificant && b.Default.TooShort, b.ChoiceIsUnproven():
		return TooLittleData
	case b.Status == Feasible && b.Default.ClearlyRejected():
		return Stabilized
	case b.Status == NotSignificant && b.Reason != OtherWork && b.Reason != Withheld && b.Reason != TradeOff && slices.ContainsFunc(b.Default.Checks, func(c Check) bool { return !c.Met }):
		return DefaultMayBeFeasible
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

// Harmful reports whether a setting makes the objective significantly worse, with no constraint to justify that.
func (r *Report) Harmful(e *Effect) bool {
	m := &r.Metrics[0]
	return len(r.Constraints) == 0 && e.Significant(m) && (e.Corrected[m.Name].Mean < 0) == m.Maximize
}

// Gains returns the size of each significant gain in the objective m: a difference for a share, and otherwise relative
// to the default. It returns nil if one of them is undefined.
func Gains(searches []*Best, m *Metric) (gains []float64) {
	for _, b := range searches {
		if b.Status != Improved {
			continue
		}
		base := b.Default.Metrics[m.Name].Mean
		if m.Unit == Share {
			base = 1
		}
		if b.Change == nil || base == 0 {
			return nil
		}
		gains = append(gains, math.Abs(b.Change.Mean/base))
	}
	return gains
}

// Front returns the Pareto front, ordered from the best x to the best y. It ignores rejected configurations.
func Front(points []Point, mx, my *Metric) []Point {
	loss := func(p Point, m *Metric) float64 {
		if m.Maximize {
			return -p.Means[m.Name]
		}
		return p.Means[m.Name]
	}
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
