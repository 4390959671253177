package rank

import (
	"cmp"
	"slices"

	"interleave/internal/base/parts"
)

// A baseline is a run that a swept setting does not affect: 2pl in a sweep of spanner's clock-skew, or etcd
// in one of shards. It is simulated once, and compared with the others at every value.

// ConditionalSettings are absent from a run whose protocol or parts do not use them.
var ConditionalSettings = append([]string{"clock-skew", "clock-drift", "clock-catch-up", "oracle-service", "staleness"}, parts.Conditional...)

// shareBaselines moves each baseline from a scene of its own to all the scenes that it stands for.
func (a *Comparison) shareBaselines() {
	blanks := func(s *Configuration) (n int) {
		for _, value := range s.Values {
			if value.Text == "" {
				n++
			}
		}
		return n
	}
	order := make([]*Configuration, len(a.Configurations))
	for i := range a.Configurations {
		order[i] = &a.Configurations[i]
	}
	// A baseline moves only to scenes with fewer blanks, whose own baselines have left by then.
	slices.SortStableFunc(order, func(s, t *Configuration) int { return cmp.Compare(blanks(s), blanks(t)) })
	for i, from := range order {
		if blanks(from) == 0 {
			continue
		}
		from.Variants = slices.DeleteFunc(from.Variants, func(c Variant) (moved bool) {
			for _, to := range order[:i] {
				if a.standsFor(&c, from, to) {
					to.Variants, moved = append(to.Variants, c), true
				}
			}
			return moved
		})
	}
	a.Configurations = slices.DeleteFunc(a.Configurations, func(s Configuration) bool { return len(s.Variants) == 0 })
}

// standsFor reports whether c, a contestant of from, is missing from to and would have the same result there.
func (a *Comparison) standsFor(c *Variant, from, to *Configuration) bool {
	for i, setting := range a.Swept {
		unused := from.Values[i].Text == "" && (c.Runs[0].FixedSettings[setting] != "" || slices.Contains(ConditionalSettings, setting))
		if from.Values[i] != to.Values[i] && !unused {
			return false
		}
	}
	return len(to.Variants) > 0 && !slices.ContainsFunc(to.Variants, func(other Variant) bool { return other.Name == c.Name })
}
