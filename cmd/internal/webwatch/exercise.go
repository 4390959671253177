package webwatch

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/metric"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// An Assignment is what an exercise asks of a student.
type Assignment struct {
	Goal     string   `json:"goal"`
	Rules    string   `json:"rules"`
	Editable []string `json:"editable"` // the names of the settings that may change
}

// allows reports whether a setting may change. Without an assignment, all may.
func (a *Assignment) allows(setting string) bool {
	return a == nil || slices.Contains(a.Editable, setting)
}

// assignmentOf returns nil unless the link is an exercise.
func assignmentOf(o *opened) *Assignment {
	if o.link.Goal == "" {
		return nil
	}
	goal, _ := metric.Goal.Parse(reports.KnownMetrics(), o.link.Goal) // ParseLink has accepted it.
	var conditions, labels, fixed []string
	for _, c := range goal {
		conditions = append(conditions, describeCondition(c))
	}
	a := &Assignment{Goal: "Goal: " + strings.Join(conditions, " and "), Rules: "You may change any setting.", Editable: o.link.Free}
	if len(o.link.Free) > 0 {
		for _, name := range o.link.Free {
			labels = append(labels, webtext.SettingLabel(name))
		}
		a.Rules = "You may change only: " + strings.Join(labels, ", ") + "."
		return a
	}
	var values []weblink.Field
	for _, f := range o.link.Judge(o.spec, nil).Fixed {
		fixed, values = append(fixed, f.Name), append(values, weblink.Field{Name: f.Name, Value: f.Value})
	}
	if fixed != nil {
		a.Rules = "These settings are fixed. " + describeSettings(values) + "."
	}
	for _, f := range spec.Fields() {
		if !slices.Contains(fixed, f.Name) {
			a.Editable = append(a.Editable, f.Name)
		}
	}
	return a
}

// describeCondition returns a text such as "throughput of at least 600 txn/s".
func describeCondition(c metric.Comparison) string {
	relation := map[metric.Operator]string{">=": "of at least", "<=": "of at most", ">": "above", "<": "below", "=": "of exactly"}[c.Op]
	bound := c.Value
	if c.Metric.Unit == metric.Share {
		bound = strconv.FormatFloat(100*c.Bound, 'g', 6, 64) + "%"
	} else if c.Metric.Name == result.ThroughputMetric.Name {
		bound = strconv.FormatFloat(c.Bound, 'f', -1, 64) + " txn/s"
	}
	return c.Metric.Title() + " " + relation + " " + bound
}

// A Grade says whether the runs solve an exercise.
type Grade struct {
	Code    string `json:"code"` // see live.Exercise
	Solved  bool   `json:"solved"`
	Verdict string `json:"verdict"`
	Reached []bool `json:"reached"` // for each run, whether it meets the goal
}

func gradeOf(o *opened, results []*result.Result) *Grade {
	e := o.link.Judge(o.spec, results)
	if e == nil {
		return nil
	}
	g := &Grade{Code: e.Code, Solved: e.Solved, Reached: e.Reached}
	var changes []string
	for _, f := range e.Fixed {
		if f.Changed {
			changes = append(changes, fmt.Sprintf("%s is fixed at %s, but was changed to %s.", webtext.SettingLabel(f.Name), f.Value, f.Now))
		}
	}
	switch {
	case e.Solved:
		g.Verdict = "Solved: a run meets the goal, and no fixed setting was changed."
	case changes != nil:
		g.Verdict = "Not solved: " + strings.Join(changes, " ")
	default:
		g.Verdict = "Not solved yet: no run meets the goal."
	}
	return g
}

// A GoalKind is a goal that a lecturer can set. With the number n, it is written as Prefix, n and Suffix.
type GoalKind struct {
	Label  string `json:"label"`
	Prefix string `json:"prefix"`
	Suffix string `json:"suffix"`
}

func goalKinds() []GoalKind {
	return []GoalKind{
		{"Minimum throughput (txn/s)", "throughput>=", ""},
		{"Maximum abort rate (%)", "abort_ratio<=", "%"},
		{"Maximum p99 latency (ms)", "p99<=", "ms"},
		{"Maximum starved share (%)", "starved<=", "%"},
		{"Maximum number of starved transactions", "starved_count<=", ""},
	}
}

// A FreeChoice is something that a lecturer can let students change.
type FreeChoice struct {
	Label    string   `json:"label"`
	Settings []string `json:"settings"`
}

func freeChoices() (choices []FreeChoice) {
	// The slider sets both theta and distribution.
	for _, settings := range [][]string{{"protocol"}, {"theta", "distribution"}, {"clients"}, {"ops"}, {"keys"}, {"mpl"}, {"shards"}} {
		choices = append(choices, FreeChoice{webtext.SettingLabel(settings[0]), settings})
	}
	return choices
}
