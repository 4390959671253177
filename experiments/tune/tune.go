// Package tune recommends a protocol and its settings for a workload. It turns a spec into a
// search of package racing for each protocol, and their outcomes into a report.
//
//	Spec, Options ─ New ─► Plan ─ Run ─► tunereport.Report
//
// A search varies only the protocol's parameters, the commit protocol, the write and read paths, the
// retry delays and the multiprogramming level.
// The same plan asks for the same runs in the same order, so a caller that stores results can
// resume it.
//
// # Stages
//
// Run lengths are multiples of the minimum measurement window. Package racing plans them from the
// noise of earlier runs, within the bounds that newWindows sets. In the climb, constraints must
// hold by one standard error.
//
//	stage                        seeds                      length     share of the budget
//	races                        1, 2, then 4               0.15 or 1  about 65%
//	probe of their leaders       1                          1          a few runs
//	climb among the neighbours   up to 12                   1 to 2.5   about 12%
//	stability of a leader        1                          automatic  1 to 5 runs
//	measurement and effects      budget / 25, from 5 to 30  1 to 10    20 to 25%
//
// A small budget has a single seed in place of the races, and gives the climb a larger share. A measurement that proves
// too short is repeated with longer windows, at most twice. If it rejects the winner, the runner-up is measured instead.
// These repeats do not count against the budget. Nor does the budget limit the runs that measure the effects, since they
// decide which settings return to their defaults.
package tune

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/internal/racing"
	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/steady"
	"interleave/reports/analysis/tunereport"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// DefaultBudget is the number of runs of each search.
const DefaultBudget = 200

const (
	maxSearches = 100
	maxSeed     = 1_000_000_000
)

// Options are the flags of simulate tune, as typed.
type Options struct {
	Maximize  string   `json:"maximize,omitempty"`
	Minimize  string   `json:"minimize,omitempty"`
	SubjectTo []string `json:"subject_to,omitempty"`
	Vary      []string `json:"vary,omitempty"`
	Budget    int      `json:"budget"`
}

// Plan is a search for each protocol and each combination of swept settings.
type Plan struct {
	goal     *goal
	budget   int
	searches []*tuning
}

// tuning tunes one protocol under one combination of settings.
type tuning struct {
	*space
	scenario    string  // the swept settings, but for the parts
	parts       string  // see parts.Label
	onModel     bool    // the model of Raft executes its runs
	replayedAt  float64 // the length of the runs that hashicorp/raft replays; 0 until the measurement starts
	libraryRuns int
	windows     windows
	outcome     *racing.Outcome
	results     map[string]*reports.Result // of the fresh seeds, by freshKey
	failures    []tunereport.Failure
	growing     map[string]steady.State // by point, that of its most conclusive run with a growing backlog
	rivals      []*tuning               // the searches of its scenario, including itself
	offers      []racing.Measured       // its best points for relative bounds, in the order in which it shared them
	holders     map[int]*tuning         // by constraint, the search that has the best value of a relative bound
}

// Expand returns the runs of s, one for each search. It refuses an oversized sweep without
// building it.
func Expand(s *spec.Spec) ([]spec.Run, error) {
	seeds := strings.Split(s.Get("seed"), ",")
	if seed, _ := strconv.ParseUint(seeds[0], 10, 64); len(seeds) > 1 || seed > maxSeed || s.HasAutoSeeds() {
		return nil, message.ErrorIn("seed", "%s is not allowed: want one seed up to %d, from which tune derives the seeds of its runs", units.Values(seeds), maxSeed)
	}
	s.MaxRuns = maxSearches
	runs, err := s.Expand()
	if errors.Is(err, spec.ErrTooManyRuns) {
		return nil, message.Errorf("%w, since each is a search; use %v for values to choose from", err, message.Option("vary"))
	}
	return runs, err
}

// New validates the options. runs come from Expand.
func New(s *spec.Spec, runs []spec.Run, o Options) (*Plan, error) {
	g, err := newGoal(&o, runs...)
	if err != nil {
		return nil, err
	}
	vary, err := parseVariations(s, runs, o.Vary)
	switch least := racing.MinBudget(g.references()); {
	case err != nil:
		return nil, message.ErrorIn("vary", "%w", err)
	case o.Budget < least:
		return nil, message.ErrorIn("budget", "%d is too small: want at least %d runs (%d, and as many again for each relative constraint)", o.Budget, least, racing.MinBudget(0))
	case slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak }):
		return nil, message.ErrorIn("clients", "peak cannot be used with tune, because each configuration would need a search of its own: "+
			"want at least the number of clients that %v reports; tune then searches the multiprogramming level below it",
			message.Either(message.Sprintf("simulate run %v", message.SettingValue("clients", "peak")), message.Text("a comparison at peak load")))
	case runs[0].History != "" || runs[0].DataDir != "":
		return nil, errors.New("history, data-dir: cannot be used with tune: add them to the command that it prints")
	}
	p := &Plan{goal: g, budget: o.Budget}
	for _, row := range search.Rows(s, runs, parts.Is) {
		r := row.Runs[0]
		if err := search.CheckMetrics(&r, g.metrics...); err != nil {
			return nil, err
		}
		one := &tuning{scenario: scenarioOf(row), results: map[string]*reports.Result{}, growing: map[string]steady.State{}, holders: map[int]*tuning{}}
		one.parts = designOf(s, row)
		r = r.Clone()
		one.onModel = s.Texts("replication") == nil && r.Replication == "raft" && sim.HasExactModel(&r)
		one.windows = newWindows(s, &r, g)
		if one.space, err = newSpace(s, r, vary); err != nil {
			return nil, err
		}
		p.searches = append(p.searches, one)
	}
	for _, one := range p.searches {
		one.rivals = slices.DeleteFunc(slices.Clone(p.searches), func(o *tuning) bool { return o.scenario != one.scenario })
	}
	return p, nil
}

// designOf returns what follows the protocol in the name of a row: its swept parts, and the values that named rows set.
func designOf(s *spec.Spec, row search.Row) string {
	swept := func(name string) bool { return parts.Is(name) && strings.Contains(s.Get(name), ",") }
	row.Design = slices.DeleteFunc(slices.Clone(row.Design), func(d search.Setting) bool { return swept(d.Name) || !s.Provenance().Rows.Set(d.Name) })
	return parts.Label(swept, row.Runs[0].Get) + strings.TrimPrefix(row.Name(), row.Runs[0].Protocol)
}

// scenarioOf names the conditions of a row. Unlike Row.Scenario, it keeps the protocol in the name of a parameter.
func scenarioOf(row search.Row) string {
	var swept []string
	for _, s := range row.Conditions {
		swept = append(swept, s.Name+" "+strings.ReplaceAll(s.Value, "\n", " "))
	}
	return strings.Join(swept, ", ")
}

// Budget returns the most runs that Run executes, apart from those that the package comment exempts.
func (p *Plan) Budget() int { return p.budget * len(p.searches) }

// seed maps the seeds of a search into a block of its own for each value of --seed.
func (s *tuning) seed(seed racing.Seed) rng.Seed {
	return s.base.Seed*1000 + rng.Seed(int(racing.Fresh-seed.Stage)*racing.MaxSeeds+seed.Index+1)
}

// runOf returns the run of a trial.
func (s *tuning) runOf(t racing.Trial) spec.Run {
	r := s.run(t.Point)
	r.Seed = s.seed(t.Seed)
	s.windows.apply(&r, t)
	return r
}

// jobsOf returns the jobs of a batch of trials. A batch that starts to measure the default on fresh seeds also has the
// search's choice. The first seed of both is replayed on hashicorp/raft.
func (s *tuning) jobsOf(trials []racing.Trial) (jobs []pool.Job) {
	first := racing.Seed{Stage: racing.Fresh}
	at := slices.IndexFunc(trials, func(t racing.Trial) bool { return t.Seed == first && len(s.Changed(t.Point)) == 0 })
	if at >= 0 && s.replayedAt == 0 {
		s.replayedAt = trials[at].Length
	}
	replays := at >= 0 && trials[at].Length == s.replayedAt
	for _, t := range trials {
		job := pool.NewJob(s.runOf(t))
		switch {
		case !s.onModel:
		case replays && t.Seed == first:
			job.Mode = pool.OnBoth
		default:
			job.Mode = pool.OnModel
		}
		jobs = append(jobs, job)
	}
	return jobs
}

// Run executes the searches. It returns the first error of execute.
func (p *Plan) Run(execute search.Executor) (*tunereport.Report, error) {
	if err := p.RunPart(execute, search.Part{}); err != nil {
		return nil, err
	}
	return p.report(), nil
}

// RunPart executes the searches of a part in lockstep, so that each batch has the runs of all of them.
func (p *Plan) RunPart(execute search.Executor, part search.Part) error {
	searches := search.Select(part, p.searches)
	if p.goal.references() > 0 { // The searches of a scenario share their bounds, so one part must have them all.
		firsts := search.Select(part, slices.DeleteFunc(slices.Clone(p.searches), func(s *tuning) bool { return s != s.rivals[0] }))
		searches = slices.DeleteFunc(slices.Clone(p.searches), func(s *tuning) bool { return !slices.Contains(firsts, s.rivals[0]) })
	}
	steps := make([]stepper, len(searches))
	for i, s := range searches {
		var stop func()
		steps[i].next, stop = iter.Pull(p.batches(s, &steps[i].samples))
		defer stop()
	}
	for slices.ContainsFunc(searches, func(s *tuning) bool { return s.outcome == nil }) {
		var jobs []pool.Job
		for i, s := range searches {
			steps[i].trials, _ = steps[i].next()
			jobs = append(jobs, s.jobsOf(steps[i].trials)...)
		}
		if len(jobs) == 0 { // Each search has ended, or has waited for another.
			continue
		}
		results, err := execute(fmt.Sprintf("tuning (budget of %d runs)", p.budget*len(searches)), jobs)
		if err != nil {
			return err
		}
		for i, s := range searches {
			steps[i].samples = nil
			for _, t := range steps[i].trials {
				steps[i].samples = append(steps[i].samples, s.record(p.goal, t, results[0]))
				results = results[1:]
			}
		}
	}
	return nil
}

// stepper is a search that is suspended until its trials have samples.
type stepper struct {
	next    func() ([]racing.Trial, bool)
	trials  []racing.Trial
	samples []racing.Sample
}

// batches runs a search, yielding each batch of trials and reading its samples afterwards.
func (p *Plan) batches(s *tuning, samples *[]racing.Sample) iter.Seq[[]racing.Trial] {
	problem := racing.Problem{
		Space: s.Space, Sign: float64(p.goal.metrics[0].Better), Constraints: p.goal.constraints,
		Budget: p.budget, Seed: s.base.Seed, Lengths: s.windows.Lengths,
		TooShort: func(point racing.Point, seeds int) bool {
			return needsLongerRuns(steady.Of(s.freshRuns(point, seeds)...))
		},
	}
	problem.Gains = func(point, over racing.Point, seeds int) bool {
		return p.goal.gain(s.freshRuns(point, seeds), s.freshRuns(over, seeds), p.alpha()) != nil
	}
	return func(yield func([]racing.Trial) bool) {
		problem.Rival = func(constraint int, own racing.Measured) (float64, bool) {
			return s.share(p.goal, constraint, own, func() bool { return yield(nil) })
		}
		s.outcome, _ = racing.Run(problem, func(trials []racing.Trial) ([]racing.Sample, error) {
			if !yield(trials) {
				return nil, errors.New("stopped") // Run has an error of its own to return
			}
			return *samples, nil
		})
	}
}

func (s *tuning) record(g *goal, t racing.Trial, r *reports.Result) racing.Sample {
	if t.Seed.Stage == racing.Fresh {
		s.results[freshKey(t.Point, t.Seed.Index)] = r
	}
	if s.base.Replication == "raft" && !r.RaftModel {
		s.libraryRuns++
	}
	if state, key := steady.Of(r), fmt.Sprint(t.Point); state.BacklogGrows() && !s.growing[key].Has(outcome.Unstable) {
		s.growing[key] = state
	}
	if pool.FailedCheck(r) {
		s.failures = append(s.failures, tunereport.Failure{Verdict: string(r.Verdict), Command: pool.FailureCommand(s.runOf(t), r)})
	}
	// The tests for steady state raise too many false alarms in a short window.
	return g.sample(r, s.base.Faults().Any() || s.base.Length().FiniteRequests() > 0 || t.Length < 1)
}

// freshRuns returns the results of a point on the first so many fresh seeds.
func (s *tuning) freshRuns(p racing.Point, seeds int) (runs []*reports.Result) {
	for seed := range seeds {
		runs = append(runs, s.results[freshKey(p, seed)])
	}
	return runs
}

// freshKey identifies the run of a point on one of the fresh seeds.
func freshKey(p racing.Point, seed int) string { return fmt.Sprint(p, seed) }
