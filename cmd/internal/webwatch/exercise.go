package webwatch

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

// An Assignment is what an exercise asks of a student.
type Assignment struct {
	Goal     string   `json:"goal"`
	Text     string   `json:"text"` // the author's instructions, as plain text
	Rules    string   `json:"rules"`
	Editable []string `json:"editable"` // the names of the settings that may change
	// Requirement names the isolation level. It is "" if any is allowed.
	Requirement string `json:"requirement"`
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
	var conditions, labels, fixed []string
	for _, c := range o.link.Bounds() {
		conditions = append(conditions, describeCondition(c))
	}
	a := &Assignment{Goal: "Goal: " + strings.Join(conditions, " and "), Text: o.link.Text, Rules: "You may change any setting.", Editable: o.link.Free}
	e := o.link.Judge(o.spec, nil)
	if e.Requires != "" {
		a.Requirement = "The exercise requires " + e.Requires + "."
	}
	if len(o.link.Free) > 0 {
		for _, name := range o.link.Free {
			labels = append(labels, webtext.SettingLabel(name))
		}
		a.Rules = "You may change only: " + strings.Join(labels, ", ") + "."
		return a
	}
	var values []weblink.Field
	for _, f := range e.Fixed {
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
	Code    string      `json:"code"` // see live.Exercise
	Solved  bool        `json:"solved"`
	Verdict string      `json:"verdict"`
	Tone    Tone        `json:"tone"`  // of the Verdict
	Cards   []CardGrade `json:"cards"` // for each run
}

// A CardGrade is the line of a card that says whether its run solves the exercise.
type CardGrade struct {
	Text   string `json:"text"`
	Tone   Tone   `json:"tone"`
	Values string `json:"values"` // those that were judged, with any reason why they do not count
}

// A Tone selects the colour and the sign of a verdict.
type Tone string

const (
	toneGood      Tone = "good"
	toneQualified Tone = "qualified" // a success that is weaker than serializable
	toneBad       Tone = "bad"
)

func gradeOf(o *opened, results []*result.Result) *Grade {
	e := o.link.Judge(o.spec, results)
	if e == nil {
		return nil
	}
	g := &Grade{Code: e.Code, Solved: e.Solved, Tone: toneBad}
	var changes, weaknesses []string
	for i, isolation := range e.Isolation {
		card := CardGrade{Text: "Goal met", Tone: toneBad, Values: webtext.Browser.Render(e.Runs[i].Values)}
		if o.link.During != "" && !slices.ContainsFunc(o.link.Bounds().Metrics(), metric.Metric.OfPhase) { // The card has the values of the phase.
			card.Values = "in the whole run, " + card.Values
		}
		switch verdict := e.Runs[i].Verdict; {
		case verdict == gate.Missed:
			card.Text = "Goal not met"
		case verdict == gate.Inconclusive:
			card.Text = "Inconclusive"
		case isolation.Weakness == "":
			card.Tone = toneGood
		default:
			card.Text = "Meets the goal, but " + isolation.Weakness
			if isolation.Allowed {
				card.Tone = toneQualified
			}
			text := fmt.Sprintf("“%s” meets the goal, but %s.", webtext.SettingValue("protocol", o.runs[i].Protocol), isolation.Weakness)
			if !slices.Contains(weaknesses, text) {
				weaknesses = append(weaknesses, text)
			}
		}
		g.Cards = append(g.Cards, card)
	}
	for _, f := range e.Fixed {
		if f.Changed {
			changes = append(changes, fmt.Sprintf("%s is fixed at %s, but was changed to %s.", webtext.SettingLabel(f.Name), f.Value, f.Now))
		}
	}
	switch {
	case e.Weakened:
		g.Tone, g.Verdict = toneQualified, prose.Capitalized(e.Verdict)+". "+strings.Join(weaknesses, " ")
	case e.Solved:
		g.Tone, g.Verdict = toneGood, "Solved: a run meets the goal, and no fixed setting was changed."
	case changes != nil:
		g.Verdict = "Not solved: " + strings.Join(changes, " ")
	case e.Undecided:
		g.Verdict = "Not solved yet: a run has the values of the goal, but is inconclusive."
	case weaknesses != nil:
		g.Verdict = "Not solved: the exercise requires " + e.Requires + ". " + strings.Join(weaknesses, " ")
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

// A LevelChoice is an isolation level that a lecturer can require.
type LevelChoice struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

// levelChoices begins with the default.
func levelChoices() (choices []LevelChoice) {
	for level := history.Serializable; level > history.NoLevel; level-- {
		choices = append(choices, LevelChoice{prose.Capitalized(webtext.Guarantee(level)), level.String()})
	}
	return append(choices, LevelChoice{"None", history.NoLevel.String()})
}

// A FreeChoice is something that a lecturer can let students change.
type FreeChoice struct {
	Label    string   `json:"label"`
	Settings []string `json:"settings"`
	Group    string   `json:"group,omitempty"` // "" for the common choices, which the form always shows
}

// freeChoices returns the common choices, followed by one for every other setting that a link can have.
func freeChoices() (choices []FreeChoice) {
	// The slider sets both theta and distribution.
	for _, settings := range [][]string{{"protocol"}, {"theta", "distribution"}, {"clients"}, {"ops"}, {"keys"}, {"mpl"}, {"shards"}} {
		choices = append(choices, FreeChoice{Label: webtext.SettingLabel(settings[0]), Settings: settings})
	}
	// The retry policy decides which of the other four have an effect.
	choices = append(choices, FreeChoice{Label: "Retry backoff", Settings: []string{"retry", "backoff", "backoff-max", "backoff-factor", "jitter"}})
	common := slices.Clone(choices)
	for _, f := range spec.Fields() {
		label := webtext.SettingLabel(f.Name)
		if !f.Outside && !slices.ContainsFunc(common, func(c FreeChoice) bool { return c.Label == label }) {
			choices = append(choices, FreeChoice{label, []string{f.Name}, f.Group})
		}
	}
	return choices
}
