package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/parts"
)

// answer arranges runs by configuration and variant, and ranks the variants of each configuration.
// Its embedded set has the finished runs, unless there are none.
type answer struct {
	*comparison
	cut    []*Result // the interrupted runs, which have no values to compare
	heads  []string  // the varying settings that distinguish configurations
	scenes []scene

	by     rankBy
	bounds bounds
}

// tuning is the settings that are a choice like that of the protocol, not circumstances under
// which protocols are compared. Like the parts, each of their values makes another contestant.
var tuning = []string{"param", "retry"}

func newAnswer(by rankBy, results []*Result) *answer { return arrange(by, withLosses(results)) }

// arrange divides results into scenes and contestants.
func arrange(by rankBy, results []*Result) *answer {
	a := &answer{comparison: newComparison(results), by: by}
	if finished, cut := splitFinished(results); len(finished) > 0 {
		a.results, a.cut = finished, cut
	} else {
		return a // there are no scenes
	}
	heads := without(a.labelHeads(), a.labelHeads(), "seed")
	groups := a.seedGroups()
	for i := 1; i < len(heads); i++ {
		if !slices.Contains(tuning, heads[i]) && !parts.Is(heads[i]) && slices.ContainsFunc(groups, func(g seedGroup) bool { return g.label[i] != groups[0].label[i] }) {
			a.heads = append(a.heads, heads[i])
		}
	}
	at := map[string]int{}
	for i := range groups {
		g := &groups[i]
		c, protocol := contestant{runs: g.results()}, g.label[0]
		var values []sweptSetting
		key := ""
		for _, setting := range a.heads {
			v := valueOf(c.runs[0], setting)
			values, key = append(values, v), key+"\x00"+v.Text
		}
		if _, ok := at[key]; !ok {
			at[key] = len(a.scenes)
			a.scenes = append(a.scenes, scene{label: values})
		}
		s := &a.scenes[at[key]]
		c.id = protocol + parts.Label(a.varies, c.runs[0].Setting)
		if c.name = c.id; c.upperBound() {
			c.id += upperBoundLabel
		}
		c.evaluate(by)
		for _, t := range tuning {
			i := slices.Index(heads, t)
			if i < 1 || g.label[i] == "" {
				continue
			}
			value := strings.ReplaceAll(g.label[i], protocol+".", "")
			if t != "param" {
				value = t + "=" + value
			}
			c.id, c.name = c.id+" "+value, c.name+" "+value
		}
		c.plain, c.name = c.name, c.name+a.qualifier(c.runs[0])
		s.contestants = append(s.contestants, c)
	}
	a.shareBaselines()
	a.judgeBounds()
	return a
}

// applicable returns the comparison without the runs that only serve as the baseline of an
// availability metric.
func (a *answer) applicable() *answer {
	planned := withFaultPlan(a.results)
	if !a.by.Metric().Faults || len(planned) == 0 || len(planned) == len(a.results) {
		return a
	}
	return arrange(a.by, planned)
}

// onlyFaulted returns the comparison without the runs that have no fault plan, and without the
// configurations in which no fault was injected.
func (a *answer) onlyFaulted() *answer {
	b := *a
	b.comparison = a.with(withFaultPlan(a.results))
	b.scenes = slices.DeleteFunc(slices.Clone(a.scenes), func(s scene) bool { return !s.faulted() })
	return &b
}

func withFaultPlan(results []*Result) []*Result {
	return slices.DeleteFunc(slices.Clone(results), func(r *Result) bool { return r.Availability == nil })
}

func (a *answer) faulted() bool { return slices.ContainsFunc(a.scenes, scene.faulted) }

// kept reports whether every run was checked, and kept what it promises.
func (a *answer) kept() bool {
	return a.cut == nil && !slices.ContainsFunc(a.results, func(r *Result) bool {
		return r.missingRuns() > 0 || r.Verdict != VerdictOK || r.Isolation.Found == Unchecked
	})
}

// absentFrom returns the contestants that only other scenes have, since s is incompatible with
// their parts.
func (a *answer) absentFrom(s *scene) []contestant {
	var absent scene
	for i := range a.scenes {
		for _, c := range a.scenes[i].contestants {
			if s.contestant(c.name) == nil && absent.contestant(c.name) == nil {
				absent.contestants = append(absent.contestants, c)
			}
		}
	}
	return absent.contestants
}
