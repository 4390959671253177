// Package sensitivity tests whether a ranking of protocols survives other values of the settings that a spec
// leaves at their defaults.
//
//	Spec, Options ─ New ─► Plan ─ Run ─► sensreport.Report
//
// Each combination of swept settings is a question, whose rows are the protocols. A trial is a question under one
// alternative. The same plan asks for the same runs in the same order, so a caller that stores results can resume
// it.
//
// # Stages
//
//	stage         runs                                seeds       window
//	ranking       every row                           8 fresh     as in simulate run
//	screening     every row under each alternative    1 to 6      short
//	load          a ladder of loads, down and up      1 to 6      short
//	combinations  pairs of alternatives, likewise     1 to 6      short
//	confirmation  the apparent reversals              1 to 8      as in simulate run
//	thresholds    three values on the way to each     3           short
//	retests       findings whose runs were too short  1 to 8      as in simulate run
//
// A tie for first place is analysed as two leads of size zero, one in each direction, so that a "reversal" of either
// breaks the tie. The confirmation and the retests use the fresh seeds, which take no part in choosing what to confirm.
// The tests, confidence intervals and caveats are those of package rank. Only the finding that a clear lead holds can
// rest on the scores of a few screening seeds.
package sensitivity

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

const (
	maxQuestions = 20
	maxRuns      = 10_000 // of the spec, which may list many seeds
	maxSeed      = 1_000_000_000
)

// Options are the flags of simulate sensitivity, as typed.
type Options struct {
	Metric string   `json:"metric,omitempty"`
	Vary   []string `json:"vary,omitempty"`
	// DesignChoices adds the alternatives that alter a protocol itself; see spec.Design.IsAlteredBy.
	DesignChoices bool `json:"design_choices,omitempty"`
}

// Plan has a question for each combination of swept settings.
type Plan struct {
	sampler   *sampler
	questions []*question
	// Notes say which of the given settings do not apply.
	Notes []string
}

// Expand returns the runs of s. It refuses an oversized sweep without building it.
func Expand(s *spec.Spec) ([]spec.Run, error) {
	s.MaxRuns = maxRuns
	return s.Expand()
}

// New validates the options. runs come from Expand.
func New(s *spec.Spec, runs []spec.Run, o Options) (*Plan, error) {
	p, err := newPlan(s, runs, o)
	if err != nil {
		return nil, err
	}
	return p, chooseTrials(p.questions, o)
}

// Accepts reports whether the runs of s can be analysed, with a ranking by the metric.
func Accepts(s *spec.Spec, runs []spec.Run, metric string) bool {
	if len(runs) == 0 || len(runs) > maxRuns {
		return false
	}
	_, err := newPlan(s, runs, Options{Metric: metric})
	return err == nil
}

// newPlan returns a plan whose questions have no trials yet.
func newPlan(s *spec.Spec, runs []spec.Run, o Options) (*Plan, error) {
	seed := runs[0].Seed
	ofFirstSeed := slices.DeleteFunc(slices.Clone(runs), func(r spec.Run) bool { return r.Seed != seed })
	atPeak := slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak })
	by, err := parseMetric(o.Metric, ofFirstSeed)
	switch {
	case err != nil:
		return nil, err
	case seed > maxSeed:
		return nil, message.ErrorIn("seed", "%d is not allowed: want a seed up to %d, from which sensitivity derives the seeds of its runs", seed, maxSeed)
	case runs[0].History != "" || runs[0].DataDir != "":
		return nil, errors.New("history, data-dir: cannot be used with sensitivity: add them to a command that it prints")
	case atPeak && o.Vary == nil:
		return nil, message.ErrorIn("clients", "peak needs a search over load for each protocol under each alternative, which takes too long for all of them: "+
			"want %v with the settings to try, or a number of clients", message.Option("vary"))
	case atPeak && by.Metric().Total:
		return nil, message.ErrorIn("metric", "%s grows with the length of a run, which varies with its peak load: want another metric, or a number of clients", by.Metric())
	}
	p := &Plan{sampler: newSampler(s, by, seed)}
	if len(ofFirstSeed) < len(runs) {
		p.Notes = []string{fmt.Sprintf("seed: only %d applies, because sensitivity derives the seeds of its runs from it", seed)}
	}
	p.questions, err = questionsOf(p.sampler, ofFirstSeed)
	return p, err
}

func parseMetric(name string, runs []spec.Run) (by rank.By, err error) {
	if name == "" && search.AnyDeadline(runs...) {
		return rank.ByGoodput, nil
	}
	if name == "" {
		return by, nil
	}
	if by, err = rank.Parse(name, nil); err != nil {
		return by, message.ErrorIn("metric", "%w", err)
	}
	for i := range runs {
		if err := search.CheckMetrics(&runs[i], by.Metric()); err != nil {
			return by, err
		}
	}
	return by, nil
}

// questionsOf groups runs by the swept settings that are conditions of the comparison, rather than designs.
func questionsOf(l *sampler, runs []spec.Run) (all []*question, err error) {
	var conditions []string
	for _, rows := range search.Scenarios(search.Rows(l.spec, runs, rank.IsDesign)) {
		q := &question{sampler: l, scenario: rows[0].Scenario()}
		for _, r := range rows {
			q.rows = append(q.rows, row{r.Name(), r.Runs[0]})
		}
		for _, c := range rows[0].Conditions {
			if !slices.Contains(conditions, c.Name) {
				conditions = append(conditions, c.Name)
			}
		}
		all = append(all, q)
	}
	if len(all) > maxQuestions {
		return nil, message.Errorf("%s: the lists make %d separate analyses: want at most %d; use %v for the values to try",
			strings.Join(conditions, ", "), len(all), maxQuestions, message.Option("vary"))
	}
	return all, nil
}

// Run answers the questions. It returns the first error of execute.
func (p *Plan) Run(execute search.Executor) (*sensreport.Report, error) {
	report := &sensreport.Report{FormatVersion: sensreport.FormatVersion, Version: sim.Version, Reversals: []sensreport.Reversal{}}
	report.SetMetric(p.sampler.by.Metric())
	var given []*result.Result
	for _, q := range p.questions {
		p.sampler.reset(execute)
		if err := q.analyze(); err != nil {
			return nil, err
		}
		answer, reversals := q.report()
		report.Questions, report.Reversals = append(report.Questions, answer), append(report.Reversals, reversals...)
		if reversed := report.ReversedPair(&answer); reversed != nil {
			q.addReversedMargins(answer.Alternatives, reversed.First, reversed.Second)
		}
		for row := range q.rows {
			given = append(given, q.variant(q.given, row, fresh, freshSeeds).Runs...)
		}
	}
	report.Facts = search.Facts(given, len(p.sampler.failures))
	report.RunCount, report.ModelRuns, report.Failures = p.sampler.executed, p.sampler.onModel, p.sampler.failures
	return report, nil
}
