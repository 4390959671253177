package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/parts"
)

// comparison is a set of results with the settings in which they differ.
type comparison struct {
	results []*Result
	names   []string // settings, in order
	vary    []string // those that differ, without protocol, distribution and theta
	along   []string // those that change whenever one of vary does
	skews   bool     // keys are chosen by several distributions, or it is not known whether they are

	mixesLogic bool // some protocols run stored procedures, by their own default, and others do not
}

func newComparison(results []*Result) *comparison {
	c := &comparison{results: results, names: settingsOf(results)}
	c.skews = slices.ContainsFunc(results, func(r *Result) bool { return distributionOf(r) != distributionOf(results[0]) })
	for _, n := range c.names {
		switch n {
		case "protocol", "distribution", "theta":
			continue
		case "param": // each protocol has its own; they tell runs apart where one has several
			if !c.tunes() {
				continue
			}
		}
		if _, one := c.shared(n); !one && !c.follows(n) && !c.followsProtocol(n) {
			c.vary = append(c.vary, n)
		}
	}
	c.together()
	c.mixesLogic = c.followsProtocol("logic")
	return c
}

// with returns a set of other results, usually a subset, that keeps the varying settings of c.
func (c *comparison) with(results []*Result) *comparison {
	subset := *c
	subset.results = results
	return &subset
}

// together moves settings from vary to along that change whenever another one does, as the
// clients of each machine do with the machines. One of them is enough to tell runs apart.
func (c *comparison) together() {
	var groups [][]string
	for _, n := range c.vary {
		i := slices.IndexFunc(groups, func(g []string) bool { return c.inStep(g[0], n) })
		if i < 0 {
			groups = append(groups, []string{n})
			continue
		}
		groups[i] = append(groups[i], n)
	}
	c.vary = nil
	for _, g := range groups {
		if i := slices.Index(g, "machines"); i > 0 { // which say more than what there is on each
			g[0], g[i] = g[i], g[0]
		}
		c.vary = append(c.vary, g[0])
		c.along = append(c.along, g[1:]...)
	}
}

// inStep reports whether each value of a setting comes with one of another, and the other way
// round. Of two values that may be chance, and both are named.
func (c *comparison) inStep(a, b string) bool {
	to, from := map[string]string{}, map[string]string{}
	for _, r := range c.results {
		x, y := r.Setting(a), r.Setting(b)
		if old, ok := to[x]; ok && old != y {
			return false
		}
		if old, ok := from[y]; ok && old != x {
			return false
		}
		to[x], from[y] = y, x
	}
	return len(to) > 2 && a != "seed" && b != "seed" && !parts.Is(a) && !parts.Is(b)
}

// varies reports whether a setting tells the runs apart.
func (c *comparison) varies(setting string) bool { return slices.Contains(c.vary, setting) }

// follows reports whether a setting differs between the runs only because its default depends
// on others, as the length of a run does on its clients.
func (c *comparison) follows(name string) bool {
	return (name == "requests" || name == "warmup" || name == "extend") &&
		!slices.ContainsFunc(c.results, func(r *Result) bool { return r.Command == "" || wasGiven(r, name) })
}

// tunes reports whether a protocol runs with different parameters.
func (c *comparison) tunes() bool {
	params := map[string]string{}
	for _, r := range c.results {
		p := r.Setting("protocol")
		if old, ok := params[p]; ok && old != r.Setting("param") {
			return true
		}
		params[p] = r.Setting("param")
	}
	return false
}

// shared returns what the setting is in all runs that have it, and whether it is one
// thing. Those that have no use for a setting do not have it, and differ from the others
// in another one, which tells them apart.
func (c *comparison) shared(name string) (value string, one bool) {
	for _, r := range c.results {
		switch v := r.Setting(name); {
		case v == "" || v == value:
		case value == "":
			value = v
		default:
			return "", false
		}
	}
	return value, true
}

// label is what tells the run from the others, as cells.
func (c *comparison) label(r *Result) []string {
	cells := []string{r.Setting("protocol")}
	if c.skews {
		cells = append(cells, distributionOf(r).String())
	}
	for _, n := range c.vary {
		cells = append(cells, r.Setting(n))
	}
	return cells
}

func (c *comparison) labelHeads() []string {
	heads := []string{"protocol"}
	if c.skews {
		heads = append(heads, "distribution")
	}
	return append(heads, c.vary...)
}

// columns returns the names of the settings that tell the runs apart, each parameter under
// its own name: the protocol first, the seed last.
func (c *comparison) columns() []string {
	columns := []string{"protocol"}
	add := func(name string) {
		if _, one := c.shared(name); !one && !slices.Contains(columns, name) && name != "seed" {
			columns = append(columns, name)
		}
	}
	for _, n := range c.names {
		var params []string
		for _, r := range c.results {
			params = append(params, r.params(n)...)
		}
		slices.Sort(params)
		for _, p := range slices.Compact(params) {
			add(p)
		}
		if params == nil {
			add(n)
		}
	}
	return append(columns, "seed")
}

// simulated returns the results that have server-side metrics.
func (c *comparison) simulated() []*Result {
	return slices.DeleteFunc(slices.Clone(c.results), func(r *Result) bool { return r.Measured != nil })
}

// splits reports whether two runs that are alike in the settings apart differ in n.
func splits(n string, apart []string, runs []*Result) bool {
	value := map[string]string{}
	for _, r := range runs {
		k := settingsKey(r, apart, "")
		if v, ok := value[k]; ok && v != r.Setting(n) {
			return true
		}
		value[k] = r.Setting(n)
	}
	return false
}

// tellApart returns those of the settings that it takes to tell the runs of each side
// apart, the first that do.
func tellApart(names []string, sides ...[]*Result) []string {
	var apart []string
	for _, n := range names {
		if slices.ContainsFunc(sides, func(runs []*Result) bool { return splits(n, apart, runs) }) {
			apart = append(apart, n)
		}
	}
	return apart
}

// settingsKey is the run's value of each of the settings but one.
func settingsKey(r *Result, settings []string, but string) string {
	var b strings.Builder
	for _, n := range settings {
		if n != but {
			b.WriteString(r.Setting(n) + "\x00")
		}
	}
	return b.String()
}

func protocolsOf(results []*Result) (names []string) {
	for _, r := range results {
		if name := r.Setting("protocol"); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// anomalousUpperBound reports whether the run is an upper bound with anomalies.
func anomalousUpperBound(r *Result) bool { return r.UpperBound() && len(r.Isolation.Anomalies) > 0 }

// Suffixes of the name of a protocol that guarantees no isolation.
const (
	upperBoundLabel  = " (upper bound)"  // if it bounds all other protocols, and always in stored names
	noIsolationLabel = " (no isolation)" // otherwise
)
