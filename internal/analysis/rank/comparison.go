package rank

import (
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// Comparison arranges runs by configuration and variant, and ranks the variants of each configuration. The
// embedded Set holds only the finished runs or, if no run finished, all runs.
type Comparison struct {
	*runset.Set
	Interrupted    []*result.Result // the interrupted runs, which have no values to compare
	Swept          []string         // the varying settings that distinguish configurations
	Configurations []Configuration

	By     By
	Bounds Bounds
}

// designSettings lists the settings that belong to the design being compared, rather than to the conditions of
// the comparison. Each of their values makes a separate variant, not a separate configuration.
var designSettings = []string{"param", "retry", "full-replication"}

// IsDesign reports whether the values of a setting make separate variants, rather than separate configurations.
func IsDesign(setting string) bool {
	return setting == "protocol" || slices.Contains(designSettings, setting) || parts.Is(setting)
}

// Compare arranges and ranks results. It first computes the throughput that each run with faults has
// lost.
func Compare(by By, results []*result.Result) *Comparison {
	return Arrange(by, result.WithLosses(results))
}

// Arrange is like Compare, for results to which result.WithLosses has already been applied.
func Arrange(by By, results []*result.Result) *Comparison {
	c := &Comparison{Set: runset.New(results), By: by}
	if finished, cut := result.Finished(results); len(finished) > 0 {
		c.Results, c.Interrupted = finished, cut
	} else {
		return c // there are no configurations
	}
	heads := runset.Without(c.LabelHeads(), c.LabelHeads(), "seed")
	groups := c.SeedGroups()
	for i := 1; i < len(heads); i++ {
		if !IsDesign(heads[i]) && slices.ContainsFunc(groups, func(g runset.SeedGroup) bool { return g.Label[i] != groups[0].Label[i] }) {
			c.Swept = append(c.Swept, heads[i])
		}
	}
	at := map[string]int{}
	for i := range groups {
		g := &groups[i]
		v, protocol := Variant{Runs: g.Results()}, g.Label[0]
		var values []runset.Value
		key := ""
		for _, setting := range c.Swept {
			value := runset.ValueOf(v.Runs[0], setting)
			values, key = append(values, value), key+"\x00"+value.Text
		}
		if _, ok := at[key]; !ok {
			at[key] = len(c.Configurations)
			c.Configurations = append(c.Configurations, Configuration{Values: values})
		}
		conf := &c.Configurations[at[key]]
		v.ID, v.Details = protocol+parts.Label(c.Varies, v.Runs[0].Setting), parts.Labels(c.Varies, v.Runs[0].Setting)
		if v.Name = v.ID; v.UpperBound() {
			v.ID += runset.UpperBoundSuffix
		}
		v.evaluate(by)
		for _, t := range designSettings {
			i := slices.Index(heads, t)
			if i < 1 || g.Label[i] == "" || t == "full-replication" && g.Label[i] == settingtable.Default(t) {
				continue
			}
			value := strings.ReplaceAll(g.Label[i], protocol+".", "")
			if t == "retry" { // the others' values need no name
				value = t + "=" + value
			}
			v.ID, v.Name, v.Details = v.ID+" "+value, v.Name+" "+value, append(v.Details, value)
		}
		v.PlainName, v.Name = v.Name, v.Name+c.Qualifier(v.Runs[0])
		v.Details = append(v.Details, c.Qualifiers(v.Runs[0])...)
		conf.Variants = append(conf.Variants, v)
	}
	c.shareBaselines()
	c.checkBounds()
	return c
}

// Applicable returns the comparison restricted to the runs to which the ranking's metric applies. For an
// availability metric, it drops the runs without a fault plan, which serve only as baselines.
func (c *Comparison) Applicable() *Comparison {
	planned := withFaultPlan(c.Results)
	if !c.By.Metric().Faults || len(planned) == 0 || len(planned) == len(c.Results) {
		return c
	}
	return Arrange(c.By, planned)
}

// OnlyFaulted returns the comparison without the runs that have no fault plan, and without the
// configurations in which no fault was injected.
func (c *Comparison) OnlyFaulted() *Comparison {
	b := *c
	b.Set = c.With(withFaultPlan(c.Results))
	b.Configurations = slices.DeleteFunc(slices.Clone(c.Configurations), func(conf Configuration) bool { return !conf.faulted() })
	return &b
}

func withFaultPlan(results []*result.Result) []*result.Result {
	return slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return r.Availability == nil })
}

// Faulted reports whether a fault was injected in any run.
func (c *Comparison) Faulted() bool {
	return slices.ContainsFunc(c.Configurations, Configuration.faulted)
}

// Passed reports whether every run is present, had its history checked, and passed.
func (c *Comparison) Passed() bool {
	return c.Interrupted == nil && !slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		return r.MissingRuns() > 0 || r.Verdict != result.VerdictOK || r.Isolation.Found == result.Unchecked
	})
}

// AbsentFrom returns the variants that ran in other configurations but not in conf, because conf's settings are
// incompatible with their parts.
func (c *Comparison) AbsentFrom(conf *Configuration) []Variant {
	var absent Configuration
	for i := range c.Configurations {
		for _, v := range c.Configurations[i].Variants {
			if conf.Variant(v.Name) == nil && absent.Variant(v.Name) == nil {
				absent.Variants = append(absent.Variants, v)
			}
		}
	}
	return absent.Variants
}
