package reports

import (
	"cmp"
	"slices"

	"interleave/internal/base/parts"
)

// A baseline is a run that a swept setting does not affect: 2pl in a sweep of spanner's clock-skew, or etcd
// in one of shards. It is simulated once, and compared with the others at every value.

// conditionalSettings are absent from a run whose protocol or parts do not use them.
var conditionalSettings = append([]string{"clock-skew", "clock-drift", "clock-catch-up", "oracle-service", "staleness"}, parts.Conditional...)

// shareBaselines moves each baseline from a scene of its own to all the scenes that it stands for.
func (a *answer) shareBaselines() {
	blanks := func(s *scene) (n int) {
		for _, value := range s.label {
			if value.Text == "" {
				n++
			}
		}
		return n
	}
	order := make([]*scene, len(a.scenes))
	for i := range a.scenes {
		order[i] = &a.scenes[i]
	}
	// A baseline moves only to scenes with fewer blanks, whose own baselines have left by then.
	slices.SortStableFunc(order, func(s, t *scene) int { return cmp.Compare(blanks(s), blanks(t)) })
	for i, from := range order {
		if blanks(from) == 0 {
			continue
		}
		from.contestants = slices.DeleteFunc(from.contestants, func(c contestant) (moved bool) {
			for _, to := range order[:i] {
				if a.standsFor(&c, from, to) {
					to.contestants, moved = append(to.contestants, c), true
				}
			}
			return moved
		})
	}
	a.scenes = slices.DeleteFunc(a.scenes, func(s scene) bool { return len(s.contestants) == 0 })
}

// standsFor reports whether c, a contestant of from, is missing from to and would have the same result there.
func (a *answer) standsFor(c *contestant, from, to *scene) bool {
	for i, setting := range a.heads {
		unused := from.label[i].Text == "" && (c.runs[0].FixedSettings[setting] != "" || slices.Contains(conditionalSettings, setting))
		if from.label[i] != to.label[i] && !unused {
			return false
		}
	}
	return len(to.contestants) > 0 && !slices.ContainsFunc(to.contestants, func(other contestant) bool { return other.name == c.name })
}
