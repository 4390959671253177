package rank

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/dimension"
)

// A baseline is a run that a swept setting does not affect, such as 2pl in a sweep of spanner's clock-skew, or
// etcd in a sweep of shards. It is simulated once, and compared with the other runs at every value of the
// setting.

// shareBaselines copies each baseline into every configuration in which it would have the same result. It
// removes the baseline from its original configuration, in which the unused setting has an empty value.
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

// represents reports whether v, a variant of the configuration from, can stand in for a run in the configuration
// to: that configuration lacks v, and differs only in settings that v does not use.
func (c *Comparison) represents(v *Variant, from, to *Configuration) bool {
	for i, setting := range c.Swept {
		value := from.Values[i]
		unused := value.Text == "" && (v.Runs[0].FixedSettings[setting] != "" || v.Runs[0].Settings().Ignores(setting) || value.Within == dimension.ProtocolParam)
		if from.Values[i] != to.Values[i] && !unused {
			return false
		}
	}
	return len(to.Variants) > 0 && !slices.ContainsFunc(to.Variants, func(other Variant) bool { return other.Name == v.Name })
}
