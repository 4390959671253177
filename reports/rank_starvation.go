package reports

import (
	"cmp"
	"slices"
)

// worstStarvation returns the run with the largest starved share and its class with the most
// starved requests, or nil. Runs with faults are left out: an outage starves every open request.
func (a *answer) worstStarvation() (*Result, *Class) {
	var worst *Result
	for _, r := range a.results {
		if r.StarvedCount > 0 && !r.Faulted() && (worst == nil || r.Starved > worst.Starved) {
			worst = r
		}
	}
	if worst == nil || len(a.scenes) == 0 {
		return nil, nil
	}
	k := slices.MaxFunc(worst.Classes, func(x, y Class) int { return cmp.Compare(x.Starved, y.Starved) })
	return worst, &k
}

// starvationRange is the best and the worst variant for the class that starves most.
type starvationRange struct {
	in          *scene
	best, worst variantOutcome
	tied        int // the number of variants whose starved share does not differ significantly from the lowest
}

// variantOutcome is the outcome of a class under the named variant.
type variantOutcome struct {
	variant string
	classOutcome
}

// starvationRange compares the variants for the class and configuration with the largest starved
// share. It returns nil unless their confidence intervals are disjoint.
func (a *answer) starvationRange() *starvationRange {
	var in *scene
	class, most := "", 0.0
	for i := range a.scenes {
		for _, c := range a.scenes[i].rivals() {
			for _, k := range c.classes() {
				if k.Starved.Mean > most {
					in, class, most = &a.scenes[i], k.Name, k.Starved.Mean
				}
			}
		}
	}
	if in == nil {
		return nil
	}
	var all []variantOutcome
	for _, c := range in.rivals() {
		all = append(all, variantOutcome{c.name, c.class(class)})
	}
	slices.SortStableFunc(all, func(x, y variantOutcome) int { return cmp.Compare(x.Starved.Mean, y.Starved.Mean) })
	below := func(x, y Interval) bool { return x.Known() && y.Known() && x.Mean+x.Half < y.Mean-y.Half }
	s := &starvationRange{in: in, best: all[0], worst: all[len(all)-1], tied: 1}
	if !below(all[0].Starved, s.worst.Starved) {
		return nil
	}
	// The p99 latency breaks a tie for the lowest starved share.
	for _, o := range all[1:] {
		if !below(all[0].Starved, o.Starved) {
			if s.tied++; o.P99NS.Mean < s.best.P99NS.Mean {
				s.best = o
			}
		}
	}
	return s
}
