package finding

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// This file is the only place that decides how much a finding matters. It reads the finding's row and its context.

// Severity says how much a finding matters. The zero value is Warning.
type Severity int

// The severities.
const (
	Detail   Severity = iota - 2 // another finding already says as much
	Info                         // it describes the runs, and does not change the answer
	Warning                      // it qualifies the answer
	Critical                     // it invalidates the answer, and belongs in the headline
)

// String returns the severity's name in JSON.
func (s Severity) String() string {
	return [...]string{"detail", "info", "warning", "critical"}[s-Detail]
}

// Answers is a set of positive answers about one side of a comparison.
type Answers uint8

// The answers.
const (
	Lead     Answers = 1 << iota // the side beats its rivals
	HighRate                     // its throughput or goodput is high
	AnyValue                     // any of its values is good, for example because it meets a bound
	Defeat                       // a rival beats it

	// ownAnswers are invalid if the values of the side mean nothing.
	ownAnswers = Lead | HighRate | AnyValue
	// allAnswers are invalid if the side did not run the intended experiment.
	allAnswers = ownAnswers | Defeat
)

// Has reports whether a has any of the answers.
func (a Answers) Has(answers Answers) bool { return a&answers != 0 }

// Context has the facts about a comparison on which a severity can depend. A caller sets those that it knows.
type Context struct {
	// Runs are those of a caveat's side, or all those of the comparison that has a note.
	Runs []*result.Result

	// The other fields are set only if the runs are ranked.
	Metric metric.Metric
	Swept  []string
	// ChangesWinner reports whether the winner could be another without a departure from a published design.
	ChangesWinner func(departure note.Note) bool
	// Bias has the symptoms that make the ranked value of a caveat's side look better than its runs are.
	Bias outcome.Outcome
	// NoneRanked is true if no side has a valid value.
	NoneRanked bool
}

func (in Context) ranked() bool { return in.Metric.Name != "" }

func (in Context) anyRun(has func(*result.Result) bool) bool {
	return slices.ContainsFunc(in.Runs, has)
}

func (in Context) ranksStarvation() bool { return in.Metric.CountsStarved() || in.Metric.CountsLate() }

// Judged returns the caveats with Critical set on those that are severe in a context. The report of a search stores that
// field, because its reader lacks the context.
func (l Caveats) Judged(in Context) Caveats {
	l = slices.Clone(l)
	for i, c := range l {
		l[i].Critical = c.severeIn(in)
	}
	return l
}

func (c Caveat) severeIn(in Context) bool {
	severe := rowOf(c.Kind).severe
	return c.Critical || severe != nil && severe(c, in)
}

// Invalidates returns the answers that the caveat invalidates.
func (c Caveat) Invalidates() Answers {
	r := rowOf(c.Kind)
	if c.severeIn(Context{}) {
		return r.invalidates | r.ifSevere
	}
	return r.invalidates
}

// Severity returns Critical if the caveat invalidates a lead, which is the answer of a comparison, and otherwise Warning.
func (c Caveat) Severity() Severity {
	if c.Invalidates().Has(Lead) {
		return Critical
	}
	return Warning
}

// InvalidatedBy returns the answers that a note invalidates. If its kind also has caveats, the note is only their evidence, and
// invalidates nothing.
func InvalidatedBy(n note.Note) Answers {
	if HasCaveats(n.Kind) {
		return 0
	}
	return rowOf(n.Kind).invalidates
}

// severityOf returns the severity of a note that no other finding supersedes.
func severityOf(n note.Note, in Context) Severity {
	r := rowOf(n.Kind)
	withoutPeak := func(r *result.Result) bool { return r.Peak == nil }
	switch {
	case InvalidatedBy(n).Has(Lead):
		return Critical
	case n.Category == note.Bottleneck && in.ranked() && !in.anyRun(withoutPeak): // A peak is meant to reach a limit.
		return min(r.severity, Info)
	case r.matters != nil && !r.matters(n, in):
		return Info
	default:
		return r.severity
	}
}

// LimitToBaseline is for a finding that only the runs without faults have, in a comparison that the runs with faults decide.
// Its advice, such as a longer warm-up, does not apply to those, so a warning becomes information. It reports whether f was one.
func (f *Finding) LimitToBaseline() (wasWarning bool) {
	if f.Severity != Warning {
		return false
	}
	f.Severity = Info
	return true
}
