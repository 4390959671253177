package result

import (
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// This file has the shares that are those of the worst transaction class, so that a class cannot hide by being rare.

// ClassCounts counts the requests of one transaction class within a zone, a locality or a phase.
type ClassCounts struct {
	Name       string `json:"name"`        // the transaction class
	Requests   uint64 `json:"requests"`    // its requests, finished or not
	Starved    uint64 `json:"starved"`     // the starved ones among them
	Late       uint64 `json:"late"`        // the late ones
	ByAttempts uint64 `json:"by_attempts"` // those with more attempts than --starvation-attempts
}

// Share returns the share of the requests that the named metric counts. REQUIRES: the metric TakesWorstClass.
func (c ClassCounts) Share(name string) float64 {
	switch name {
	case metric.Starved:
		return stats.Ratio(c.Starved, c.Requests)
	case metric.Late:
		return stats.Ratio(c.Late, c.Requests)
	default:
		return stats.Ratio(c.ByAttempts, c.Requests)
	}
}

func (k *Class) counts() ClassCounts {
	c := ClassCounts{Name: k.Name, Requests: k.Requests(), Starved: k.Starved, Late: lateCount(k)}
	if k.Starvation != nil {
		c.ByAttempts = k.Starvation.ByAttempts
	}
	return c
}

// ClassesIn divides the requests of the run, or of one of its groups, by transaction class. It returns nil if k is nil or
// has a single class, or if PoolsClasses.
func (r *Result) ClassesIn(k *Class) (all []ClassCounts) {
	switch {
	case k == nil:
		return nil
	case k.Name != metric.All || !r.HasClasses():
		return k.ByClass
	}
	for i := range r.Classes {
		all = append(all, r.Classes[i].counts())
	}
	return all
}

// PoolsClasses reports whether the value of m is only a lower bound. That is so if m is the share of the worst class in a zone, a
// locality or a phase, and the result has only the share of all that group's requests.
func (r *Result) PoolsClasses(m metric.Metric) bool {
	if !m.TakesWorstClass() || !r.HasClasses() {
		return false
	}
	k := r.group(m.Class)
	return k != nil && k.ByClass == nil && k.counts().Share(m.Name) > 0
}

// ofWorstClass reads the named share of the class in which it is largest.
func ofWorstClass(name string) source {
	return ofClassIn(func(r *Result, k *Class) (share float64) {
		classes := r.ClassesIn(k)
		if classes == nil {
			return r.overallShare(name, k)
		}
		for _, c := range classes {
			share = max(share, c.Share(name))
		}
		return share
	})
}

// ofAllClasses reads the named share of all classes together.
func ofAllClasses(name string) source {
	return ofClassIn(func(r *Result, k *Class) float64 { return r.overallShare(name, k) })
}

func (r *Result) overallShare(name string, k *Class) float64 {
	if name == metric.Starved && k.Name == metric.All {
		return r.Starved
	}
	return k.counts().Share(name)
}

// ofSingleClass returns the interval of a share of all requests as that of the worst class. It is unknown if there are
// several classes, because a run's batches do not distinguish them.
func (r *Result) ofSingleClass(overall *Interval) Interval {
	if r.HasClasses() {
		return orUnknown(nil)
	}
	return orUnknown(overall)
}
