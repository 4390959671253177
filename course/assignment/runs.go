package assignment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/experiments/followup"
	"interleave/experiments/prototest"
	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/runtext"
	"interleave/reports/render/summary"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto/conformance/property"
)

// standIn takes the place of a submission while an assignment is validated.
const standIn = "2pl"

// defaultKeys replaces the two distributions that a spec has by default. It is the one with conflicts.
const defaultKeys = "zipfian"

// HasRuns reports whether the assignment simulates the submissions, and so has a leaderboard.
func (a *Assignment) HasRuns() bool { return a.run != nil }

// load returns the spec as the file gives it.
func (a *Assignment) load() (*spec.Spec, error) {
	s := spec.New()
	if err := s.LoadMapping(a.Source.Name, a.run); err != nil {
		return nil, placedError{err}
	}
	return s, nil
}

// expand returns the simulations of a protocol. REQUIRES: a.HasRuns().
func (a *Assignment) expand(protocol string) (*spec.Spec, []spec.Run, error) {
	s, err := a.load()
	if err != nil {
		return nil, nil, err
	}
	// Spec.Set would take precedence, and so drop a setting of the file that the protocol does not support.
	further := fmt.Sprintf("protocol: %q\n", protocol)
	if a.Scope.Shards > 0 && s.Texts("shards") == nil {
		further += fmt.Sprintf("shards: %d\n", a.Scope.Shards)
	}
	if a.choosesKeys {
		further += "distribution: " + defaultKeys
	}
	if err := s.Load(a.Source.Name, []byte(further)); err != nil {
		return nil, nil, err
	}
	runs, err := s.Expand()
	return s, runs, err
}

// Simulations returns what the settings stand for, whatever the protocol, and their notes.
func (a *Assignment) Simulations() (runs []spec.Run, notes []string) {
	if !a.HasRuns() {
		return nil, nil
	}
	s, runs, err := a.expand(standIn)
	if err != nil { // An input file has changed since Parse, which each submission will report.
		return nil, nil
	}
	if notes = s.Notes(); a.choosesKeys {
		notes = append(notes, "it names no distribution, so the keys are "+defaultKeys)
	}
	return runs, notes
}

// checkRuns requires one configuration that is checked and writes no file, and sets RankedBy.
func (a *Assignment) checkRuns() error {
	given, err := a.load()
	if err != nil {
		return err
	}
	for _, name := range []string{"protocol", "param", "rows"} {
		if given.Texts(name) != nil {
			return fmt.Errorf("%s is not allowed: want settings that apply to every submission, which is the protocol", name)
		}
	}
	if given.HasAutoSeeds() {
		return errors.New("seed: auto is not allowed, because each submission runs alone: want seeds such as 1..3")
	}
	s, runs, err := a.expand(standIn)
	if err == nil && given.Texts("distribution") == nil && slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Get("distribution") != runs[0].Get("distribution") }) {
		a.choosesKeys = true
		s, runs, err = a.expand(standIn)
	}
	if err != nil {
		return err
	}
	for i := range runs {
		r, first := &runs[i], runs[0].Clone()
		switch first.Seed = r.Seed; {
		case r.History != "" || r.DataDir != "":
			return errors.New("history and data-dir are not allowed: an assignment writes no files")
		case !r.Check:
			return errors.New("check: false is not allowed: an incorrect protocol could win")
		case a.Scope.Shards > 0 && r.Shards > a.Scope.Shards:
			return fmt.Errorf("%d shards are not allowed: want at most %d, on which the submissions are tested", r.Shards, a.Scope.Shards)
		case r.Faults().HasFailures() && a.Scope.Waives(property.Recovery):
			return errors.New("failures need recovery, which is waived: want only one of the two")
		case first.Identity() != r.Identity():
			return errors.New("it has several configurations: want one value for each setting but seed, which may be a range such as 1..3")
		}
	}
	if name := s.Get("metric"); name != "" {
		if a.RankedBy, err = rank.Parse(name, nil); err != nil {
			return fmt.Errorf("metric: %w", err)
		}
		if a.RankedBy.Metric().Better == metric.Neither {
			return fmt.Errorf("metric: %s has no best value: want one such as throughput or p99", name)
		}
	}
	return a.checkMetrics(a.RankedBy.Metric())
}

// checkMetrics rejects those that the runs do not measure.
func (a *Assignment) checkMetrics(metrics ...metric.Metric) error {
	_, runs, err := a.expand(standIn)
	for i := 0; i < len(metrics) && err == nil; i++ {
		m := metrics[i]
		if m.NeedsBaseline() || m.Faults && !runs[0].Faults().Any() {
			return fmt.Errorf("%s is not measured in these runs: want another metric", m)
		}
		err = spec.CheckMetricScope(&runs[0], m)
	}
	return err
}

// Simulation is the runs of one protocol.
type Simulation struct {
	Assignment *Assignment
	Engine     pool.Engine
	Protocol   string
	// Results are set once the runs have passed their checks.
	Results []*reports.Result

	runs    []spec.Run // those of Results
	command string     // repeats the runs
}

// properties returns run and goal, if the assignment has them.
func (m *Simulation) properties(ctx context.Context) (all []property.Property) {
	if m.Assignment.HasRuns() {
		check := func() *property.Failure { return m.execute(ctx) }
		all = append(all, property.Property{Name: propertyRun, Help: "its simulations pass their checks", NeedsPass: true, Check: check})
	}
	if goal := m.Assignment.Goal; goal != nil {
		all = append(all, property.Property{Name: propertyGoal, Help: goal.String(), NeedsPass: true, Check: func() *property.Failure { return m.checkGoal(ctx) }})
	}
	return all
}

func (m *Simulation) execute(ctx context.Context) *property.Failure {
	s, runs, err := m.Assignment.expand(m.Protocol)
	if err != nil {
		return prototest.FailureOf(err, "")
	}
	m.command = s.CommandFor(runs, s.Get("seed"))
	jobs := pool.NewJobs(runs)
	for i := 0; i < len(jobs) && s.Texts("replication") == nil; i++ {
		jobs[i].Mode = pool.OnModel // It gives the same results sooner.
	}
	results, err := pool.Pool{Engine: m.Engine, Parallel: 1, Log: io.Discard}.Run(ctx, jobs)
	if err != nil || ctx.Err() != nil {
		return prototest.FailureOf(errors.Join(err, ctx.Err()), m.command)
	}
	if i := slices.IndexFunc(results, func(r *reports.Result) bool { return r.Verdict.Failed() }); i >= 0 {
		r := results[i]
		return prototest.FailureOf(fmt.Errorf("%s has the verdict %s", runtext.Name(r), r.Verdict), pool.FailureCommand(runs[i], r))
	}
	m.runs, m.Results = runs, results
	return nil
}

func (m *Simulation) checkGoal(ctx context.Context) *property.Failure {
	if m.Results == nil { // It is the only property.
		if f := m.execute(ctx); f != nil {
			return f
		}
	}
	results, err := followup.ForBounds(m.Assignment.Goal, m.runs, m.Results, followup.InProcess(ctx, m.Engine))
	if err != nil {
		return prototest.FailureOf(err, m.command)
	}
	var missed []string
	var details string
	for _, condition := range m.Assignment.Goal {
		if text, verdict := summary.CheckThresholds(metric.Conjunction{condition}, results, layout.ScreenWidth); verdict != gate.Met {
			missed, details = append(missed, condition.String()), details+text
		}
	}
	if missed == nil {
		return nil
	}
	return &property.Failure{
		Text: strings.TrimSpace(details), Summary: "it misses " + strings.Join(missed, ", "),
		Command: m.command + " " + shell.Join("--require", m.Assignment.Goal.String()),
	}
}
