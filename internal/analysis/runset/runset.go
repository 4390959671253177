package runset

import (
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/reports/result"
)

// Set is a set of results with the settings in which they differ.
type Set struct {
	Results    []*result.Result
	names      []string // settings, in order
	Varying    []string // those that differ, without protocol, distribution and theta
	Covarying  []string // those that change whenever one of vary does
	VariesKeys bool     // keys are chosen by several distributions, or it is not known whether they are

	mixesLogic bool // some protocols run stored procedures, by their own default, and others do not
}

func New(results []*result.Result) *Set {
	c := &Set{Results: results, names: result.SettingNames(results)}
	c.VariesKeys = slices.ContainsFunc(results, func(r *result.Result) bool { return DistributionOf(r) != DistributionOf(results[0]) })
	for _, n := range c.names {
		switch n {
		case "protocol", "distribution", "theta":
			continue
		case "param": // each protocol has its own; they tell runs apart where one has several
			if !c.tunes() {
				continue
			}
		}
		if _, one := c.Shared(n); !one && !c.DerivedDefault(n) && !c.followsProtocol(n) {
			c.Varying = append(c.Varying, n)
		}
	}
	c.together()
	c.mixesLogic = c.followsProtocol("logic")
	return c
}

// With returns a set of other results, usually a subset, that keeps the varying settings of c.
func (c *Set) With(results []*result.Result) *Set {
	subset := *c
	subset.Results = results
	return &subset
}

// together moves settings from vary to along that change whenever another one does, as the
// clients of each machine do with the machines. One of them is enough to tell runs apart.
func (c *Set) together() {
	var groups [][]string
	for _, n := range c.Varying {
		i := slices.IndexFunc(groups, func(g []string) bool { return c.inStep(g[0], n) })
		if i < 0 {
			groups = append(groups, []string{n})
			continue
		}
		groups[i] = append(groups[i], n)
	}
	c.Varying = nil
	for _, g := range groups {
		if i := slices.Index(g, "machines"); i > 0 { // which say more than what there is on each
			g[0], g[i] = g[i], g[0]
		}
		c.Varying = append(c.Varying, g[0])
		c.Covarying = append(c.Covarying, g[1:]...)
	}
}

// inStep reports whether each value of a setting comes with one of another, and the other way
// round. Of two values that may be chance, and both are named.
func (c *Set) inStep(a, b string) bool {
	to, from := map[string]string{}, map[string]string{}
	for _, r := range c.Results {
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

// Varies reports whether a setting tells the runs apart.
func (c *Set) Varies(setting string) bool { return slices.Contains(c.Varying, setting) }

// DerivedDefault reports whether a setting differs between the runs only because its default depends
// on others, as the length of a run does on its clients.
func (c *Set) DerivedDefault(name string) bool {
	return (name == "requests" || name == "warmup" || name == "extend") &&
		!slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Command == "" || WasGiven(r, name) })
}

// tunes reports whether a protocol runs with different parameters.
func (c *Set) tunes() bool {
	params := map[string]string{}
	for _, r := range c.Results {
		p := r.Setting("protocol")
		if old, ok := params[p]; ok && old != r.Setting("param") {
			return true
		}
		params[p] = r.Setting("param")
	}
	return false
}

// Shared returns what the setting is in all runs that have it, and whether it is one
// thing. Those that have no use for a setting do not have it, and differ from the others
// in another one, which tells them apart.
func (c *Set) Shared(name string) (value string, one bool) {
	for _, r := range c.Results {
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

// Label is what tells the run from the others, as cells.
func (c *Set) Label(r *result.Result) []string {
	cells := []string{r.Setting("protocol")}
	if c.VariesKeys {
		cells = append(cells, DistributionOf(r).String())
	}
	for _, n := range c.Varying {
		cells = append(cells, r.Setting(n))
	}
	return cells
}

func (c *Set) LabelHeads() []string {
	heads := []string{"protocol"}
	if c.VariesKeys {
		heads = append(heads, "distribution")
	}
	return append(heads, c.Varying...)
}

// Columns returns the names of the settings that tell the runs apart, each parameter under
// its own name: the protocol first, the seed last.
func (c *Set) Columns() []string {
	columns := []string{"protocol"}
	add := func(name string) {
		if _, one := c.Shared(name); !one && !slices.Contains(columns, name) && name != "seed" {
			columns = append(columns, name)
		}
	}
	for _, n := range c.names {
		var params []string
		for _, r := range c.Results {
			params = append(params, r.Params(n)...)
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

// Simulated returns the results that have server-side metrics.
func (c *Set) Simulated() []*result.Result {
	return slices.DeleteFunc(slices.Clone(c.Results), func(r *result.Result) bool { return r.Measured != nil })
}

// splits reports whether two runs that are alike in the settings apart differ in n.
func splits(n string, apart []string, runs []*result.Result) bool {
	value := map[string]string{}
	for _, r := range runs {
		k := Key(r, apart, "")
		if v, ok := value[k]; ok && v != r.Setting(n) {
			return true
		}
		value[k] = r.Setting(n)
	}
	return false
}

// Distinguishing returns those of the settings that it takes to tell the runs of each side
// apart, the first that do.
func Distinguishing(names []string, sides ...[]*result.Result) []string {
	var apart []string
	for _, n := range names {
		if slices.ContainsFunc(sides, func(runs []*result.Result) bool { return splits(n, apart, runs) }) {
			apart = append(apart, n)
		}
	}
	return apart
}

// Key is the run's value of each of the settings but one.
func Key(r *result.Result, settings []string, but string) string {
	var b strings.Builder
	for _, n := range settings {
		if n != but {
			b.WriteString(r.Setting(n) + "\x00")
		}
	}
	return b.String()
}

func Protocols(results []*result.Result) (names []string) {
	for _, r := range results {
		if name := r.Setting("protocol"); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// AnomalousUpperBound reports whether the run is an upper bound with anomalies.
func AnomalousUpperBound(r *result.Result) bool {
	return r.UpperBound() && len(r.Isolation.Anomalies) > 0
}

// Suffixes of the name of a protocol that guarantees no isolation.
const (
	UpperBoundSuffix  = " (upper bound)"  // if it bounds all other protocols, and always in stored names
	NoIsolationSuffix = " (no isolation)" // otherwise
)
