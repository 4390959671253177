package rank

import (
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Comparison arranges runs by configuration and variant, and ranks the variants of each configuration. The
// embedded Set holds only the finished runs or, if no run finished, all runs. It is not safe for concurrent use.
type Comparison struct {
	*runset.Set
	Interrupted []*result.Result      // the interrupted runs, which have no values to compare
	Swept       []string              // the names of the dimensions that distinguish configurations
	Following   []dimension.Dimension // further dimensions, which vary in step with one of those
	// Heads is the form of Swept that file names and CSV columns have. All workload parameters are one setting in it.
	Heads          []string
	Configurations []Configuration

	By     By
	Bounds Bounds

	// choice caches the result of Choice if choiceOf points to this comparison. A copy, which may get another metric or
	// other configurations, therefore computes its own.
	choice   *Choice
	choiceOf *Comparison
}

// designSettings lists the settings that belong to the design being compared, rather than to the conditions of
// the comparison. Each of their values makes a separate variant, not a separate configuration.
var designSettings = []string{"param", "retry", "admission-order", "full-replication"}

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
	return arrange(by, runset.New(results), dimension.Layout{}, nil)
}

// AtOwnLoads compares the throughput of runs for each of which a search has chosen the value of the setting load.
func AtOwnLoads(load string, results []*result.Result) *Comparison {
	return arrange(By{}, runset.New(results, load), dimension.Layout{}, nil)
}

// arrange is Arrange for a layout. The values of the dimensions in promoted make separate configurations, although they
// belong to the design.
func arrange(by By, set *runset.Set, l dimension.Layout, promoted []dimension.Dimension) *Comparison {
	c := &Comparison{Set: set, By: by}
	if finished, cut := result.Finished(set.Results); len(finished) > 0 {
		c.Results, c.Interrupted = finished, cut
	} else {
		return c // there are no configurations
	}
	c.By = by.For(c.Results)
	settings := slices.DeleteFunc(c.LabelHeads(), func(name string) bool { return name == "seed" || IsDesign(name) })
	conditions, following := dimension.Conditions(c.Set, settings, l)
	var heads []dimension.Dimension
	for _, name := range settings {
		if d := (dimension.Dimension{Setting: name}); c.VariesWithinRows(d.Text) {
			heads = append(heads, d)
		}
	}
	conditions, heads, c.Following = append(conditions, promoted...), append(heads, promoted...), following
	c.Swept, c.Heads = settingsOf(conditions), settingsOf(heads)

	naming, at := newNaming(c.Set, promoted), map[string]int{}
	for _, g := range c.SeedGroups() {
		v := naming.variant(g.Results())
		v.evaluate(c.By)
		conf := Configuration{Values: naming.point(conditions, v.Runs[0]), Stored: naming.point(heads, v.Runs[0])}
		key := strings.Join(conf.Texts(), "\x00")
		if _, ok := at[key]; !ok {
			at[key], c.Configurations = len(c.Configurations), append(c.Configurations, conf)
		}
		c.Configurations[at[key]].Variants = append(c.Configurations[at[key]].Variants, v)
	}
	c.nameRows()
	c.shareBaselines()
	for i := range c.Configurations {
		c.Configurations[i].markStaler()
	}
	// Unlimited values come last.
	slices.SortStableFunc(c.Configurations, func(x, y Configuration) int { return x.unlimitedValues() - y.unlimitedValues() })
	c.checkBounds()
	c.formFamily()
	return c
}

func settingsOf(dimensions []dimension.Dimension) (settings []string) {
	for _, d := range dimensions {
		settings = append(settings, d.Setting)
	}
	return settings
}

// Under returns the same arrangement, ranked by another metric.
func (c *Comparison) Under(by By) *Comparison {
	out := *c
	out.By, out.Configurations = by.For(c.Results), slices.Clone(c.Configurations)
	for i := range out.Configurations {
		conf := &out.Configurations[i]
		conf.Variants = slices.Clone(conf.Variants)
		for j := range conf.Variants {
			conf.Variants[j].evaluate(out.By)
		}
	}
	return &out
}

// Part arranges some of the runs. Its tests keep the error rate that they have in the whole comparison.
func (c *Comparison) Part(runs []*result.Result) *Comparison {
	part := Arrange(c.By, runs)
	if len(c.Configurations) > 0 {
		part.setFamily(c.Configurations[0].family)
	}
	return part
}

// Points returns the values of each configuration.
func (c *Comparison) Points() (all []dimension.Point) {
	for i := range c.Configurations {
		all = append(all, c.Configurations[i].Values)
	}
	return all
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

// JudgedByFaults reports whether availability takes the place of the ranking. Outages distort the throughput, and a
// single run with faults has no confidence interval.
func (c *Comparison) JudgedByFaults() bool { return c.Faulted() && c.By.Default() }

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
