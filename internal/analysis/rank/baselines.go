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

// shareBaselines moves each baseline from a configuration of its own to all those that it represents.
func (c *Comparison) shareBaselines() {
	blanks := func(conf *Configuration) (n int) {
		for _, value := range conf.Values {
			if value.Text == "" {
				n++
			}
		}
		return n
	}
	order := make([]*Configuration, len(c.Configurations))
	for i := range c.Configurations {
		order[i] = &c.Configurations[i]
	}
	// A baseline moves only to configurations with fewer empty values, whose own baselines have moved
	// already.
	slices.SortStableFunc(order, func(conf, t *Configuration) int { return cmp.Compare(blanks(conf), blanks(t)) })
	for i, from := range order {
		if blanks(from) == 0 {
			continue
		}
		from.Variants = slices.DeleteFunc(from.Variants, func(v Variant) (moved bool) {
			for _, to := range order[:i] {
				if c.represents(&v, from, to) {
					to.Variants, moved = append(to.Variants, v), true
				}
			}
			return moved
		})
	}
	c.Configurations = slices.DeleteFunc(c.Configurations, func(conf Configuration) bool { return len(conf.Variants) == 0 })
}

// represents reports whether v, a variant of from, is missing from to and would have the same result
// there.
func (c *Comparison) represents(v *Variant, from, to *Configuration) bool {
	for i, setting := range c.Swept {
		unused := from.Values[i].Text == "" && (v.Runs[0].FixedSettings[setting] != "" || slices.Contains(ConditionalSettings, setting))
		if from.Values[i] != to.Values[i] && !unused {
			return false
		}
	}
	return len(to.Variants) > 0 && !slices.ContainsFunc(to.Variants, func(other Variant) bool { return other.Name == v.Name })
}
