package rank

import (
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/parts"
	"interleave/reports/result"
)

// Comparison arranges runs by configuration and variant, and ranks the variants of each configuration.
// Its embedded set has the finished runs, unless there are none.
type Comparison struct {
	*runset.Set
	Interrupted    []*result.Result // the interrupted runs, which have no values to compare
	Swept          []string         // the varying settings that distinguish configurations
	Configurations []Configuration

	By     By
	Bounds Bounds
}

// tuning is the settings that are a choice like that of the protocol, not circumstances under
// which protocols are compared. Like the parts, each of their values makes another contestant.
var tuning = []string{"param", "retry"}

func Compare(by By, results []*result.Result) *Comparison {
	return Arrange(by, result.WithLosses(results))
}

// Arrange divides results into scenes and contestants.
func Arrange(by By, results []*result.Result) *Comparison {
	a := &Comparison{Set: runset.New(results), By: by}
	if finished, cut := result.Finished(results); len(finished) > 0 {
		a.Results, a.Interrupted = finished, cut
	} else {
		return a // there are no scenes
	}
	heads := runset.Without(a.LabelHeads(), a.LabelHeads(), "seed")
	groups := a.SeedGroups()
	for i := 1; i < len(heads); i++ {
		if !slices.Contains(tuning, heads[i]) && !parts.Is(heads[i]) && slices.ContainsFunc(groups, func(g runset.SeedGroup) bool { return g.Label[i] != groups[0].Label[i] }) {
			a.Swept = append(a.Swept, heads[i])
		}
	}
	at := map[string]int{}
	for i := range groups {
		g := &groups[i]
		c, protocol := Variant{Runs: g.Results()}, g.Label[0]
		var values []runset.Value
		key := ""
		for _, setting := range a.Swept {
			v := runset.ValueOf(c.Runs[0], setting)
			values, key = append(values, v), key+"\x00"+v.Text
		}
		if _, ok := at[key]; !ok {
			at[key] = len(a.Configurations)
			a.Configurations = append(a.Configurations, Configuration{Values: values})
		}
		s := &a.Configurations[at[key]]
		c.ID = protocol + parts.Label(a.Varies, c.Runs[0].Setting)
		if c.Name = c.ID; c.UpperBound() {
			c.ID += runset.UpperBoundSuffix
		}
		c.evaluate(by)
		for _, t := range tuning {
			i := slices.Index(heads, t)
			if i < 1 || g.Label[i] == "" {
				continue
			}
			value := strings.ReplaceAll(g.Label[i], protocol+".", "")
			if t != "param" {
				value = t + "=" + value
			}
			c.ID, c.Name = c.ID+" "+value, c.Name+" "+value
		}
		c.PlainName, c.Name = c.Name, c.Name+a.Qualifier(c.Runs[0])
		s.Variants = append(s.Variants, c)
	}
	a.shareBaselines()
	a.judgeBounds()
	return a
}

// Applicable returns the comparison without the runs that only serve as the baseline of an
// availability metric.
func (a *Comparison) Applicable() *Comparison {
	planned := withFaultPlan(a.Results)
	if !a.By.Metric().Faults || len(planned) == 0 || len(planned) == len(a.Results) {
		return a
	}
	return Arrange(a.By, planned)
}

// OnlyFaulted returns the comparison without the runs that have no fault plan, and without the
// configurations in which no fault was injected.
func (a *Comparison) OnlyFaulted() *Comparison {
	b := *a
	b.Set = a.With(withFaultPlan(a.Results))
	b.Configurations = slices.DeleteFunc(slices.Clone(a.Configurations), func(s Configuration) bool { return !s.faulted() })
	return &b
}

func withFaultPlan(results []*result.Result) []*result.Result {
	return slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return r.Availability == nil })
}

func (a *Comparison) Faulted() bool {
	return slices.ContainsFunc(a.Configurations, Configuration.faulted)
}

// Passed reports whether every run was checked, and kept what it promises.
func (a *Comparison) Passed() bool {
	return a.Interrupted == nil && !slices.ContainsFunc(a.Results, func(r *result.Result) bool {
		return r.MissingRuns() > 0 || r.Verdict != result.VerdictOK || r.Isolation.Found == result.Unchecked
	})
}

// AbsentFrom returns the contestants that only other scenes have, since s is incompatible with
// their parts.
func (a *Comparison) AbsentFrom(s *Configuration) []Variant {
	var absent Configuration
	for i := range a.Configurations {
		for _, c := range a.Configurations[i].Variants {
			if s.Variant(c.Name) == nil && absent.Variant(c.Name) == nil {
				absent.Variants = append(absent.Variants, c)
			}
		}
	}
	return absent.Variants
}
