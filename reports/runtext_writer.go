package reports

import (
	"slices"

	"interleave/internal/base/layout"
)

// runWriter describes the runs of a set. It names each run by the settings that vary in the set.
type runWriter struct {
	*comparison
	printer
}

// name is what tells the run from the others, in a sentence.
func (c *runWriter) name(r *Result) string {
	name := protocolInText(r)
	if c.skews {
		name += " under " + keysLabel(distributionOf(r))
	}
	for _, n := range c.vary {
		if v := r.Setting(n); v != "" {
			name += ", " + n + " " + v
		}
	}
	return name
}

// nameOfRun is the protocol of a run and under which keys it ran, as in a sentence.
func nameOfRun(r *Result) string {
	if keys := keysOfRun(r); keys != "" {
		return r.Setting("protocol") + " under " + keys
	}
	return r.Setting("protocol")
}

// nameAmong is Name, with the other settings that tell the run from those that it is compared with.
func nameAmong(results []*Result, r *Result) string {
	name := nameOfRun(r)
	if len(results) > 1 {
		for _, n := range newComparison(results).vary {
			if v := r.Setting(n); v != "" {
				if n != "param" { // the value of param includes the names
					v = n + " " + v
				}
				name += ", " + v
			}
		}
	}
	return name
}

// className names a run, and the class if the run has several.
func (c *runWriter) className(r *Result, k *Class) string {
	if len(r.Classes) > 1 {
		return c.name(r) + ", class " + k.Name
	}
	return c.name(r)
}

// among says which of all the runs are meant, and is "" for all of them.
func (c *runWriter) among(some, all []*Result) string {
	protocols := protocolsOf(some)
	other := func(r *Result) bool { return !slices.Contains(protocols, r.Setting("protocol")) }
	switch {
	case len(some) == len(all):
		return ""
	case len(some) == len(slices.DeleteFunc(slices.Clone(all), other)) && len(protocols) <= maxListed:
		return " for " + nameProtocols(protocols)
	case len(some) == 1:
		return " for " + c.name(some[0])
	default:
		return " in " + ofAll(len(some), len(all), "runs") + ", such as " + c.name(some[0])
	}
}

// nameProtocols keeps a name such as "to" from reading as a word of the sentence.
func nameProtocols(names []string) string {
	if len(names) == 1 {
		return "protocol " + names[0]
	}
	return "protocols " + joinAnd(names)
}

// qualifiedLabel is label with the qualifier, for the tables that compare throughput.
func (c *runWriter) qualifiedLabel(r *Result) []string {
	cells := c.label(r)
	cells[0] += c.qualifier(r)
	return cells
}

// grid starts a table whose first columns tell the runs apart.
func (c *runWriter) grid(heads ...string) *layout.Table {
	return labelledTable(c.labelHeads(), heads...)
}

// labelledTable starts a table whose rows are named by the values of settings.
func labelledTable(settings []string, heads ...string) *layout.Table {
	g := &layout.Table{Heads: slices.Concat(settings, heads), Names: len(settings)}
	for _, name := range settings {
		if slices.Contains([]string{"protocol", "distribution", "param", "workload-param"}, name) {
			name = "" // the value explains itself
		}
		g.Labels = append(g.Labels, name)
	}
	return g
}
