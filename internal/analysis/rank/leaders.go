package rank

import (
	"cmp"
	"slices"
)

// Span is a range of consecutive configurations with the same leaders.
type Span struct {
	Leaders        []string // see Configuration.Leaders
	Configurations []*Configuration
}

// Ascending returns the configurations, sorted by value if only one setting is swept.
func (c *Comparison) Ascending() []*Configuration {
	var all []*Configuration
	for i := range c.Configurations {
		all = append(all, &c.Configurations[i])
	}
	if len(c.Swept) != 1 {
		return all
	}
	firstSeen := map[string]int{}
	for i, conf := range slices.Backward(all) {
		firstSeen[conf.Values[0].Position().Prefix] = i
	}
	slices.SortStableFunc(all, func(conf, t *Configuration) int {
		x, y := conf.Values[0].Position(), t.Values[0].Position()
		return cmp.Or(firstSeen[x.Prefix]-firstSeen[y.Prefix], cmp.Compare(x.Magnitude, y.Magnitude))
	})
	return all
}

// Spans splits the configurations, in ascending order, into ranges with the same leaders. If a span has several
// leaders, further variants may tie with them in some of its configurations, as long as one of the span's
// leaders has the best value in each configuration.
func (c *Comparison) Spans() []Span {
	within := func(few, many []string, confs ...*Configuration) bool {
		return len(few) > 1 && !slices.ContainsFunc(few, func(n string) bool { return !slices.Contains(many, n) }) &&
			!slices.ContainsFunc(confs, func(conf *Configuration) bool { return !slices.Contains(few, conf.ByRank(true)[0].Name) })
	}
	var all []Span
	for i, conf := range c.Ascending() {
		leaders := conf.Leaders()
		if i > 0 {
			last := &all[len(all)-1]
			if within(leaders, last.Leaders, last.Configurations...) {
				last.Leaders = leaders
			}
			if slices.Equal(leaders, last.Leaders) || within(last.Leaders, leaders, conf) {
				last.Configurations = append(last.Configurations, conf)
				continue
			}
		}
		all = append(all, Span{leaders, []*Configuration{conf}})
	}
	return all
}
