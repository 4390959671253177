package nightly

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/prose"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// DefaultBudget is the budget of a new job, in millions of operations that a night's runs measure. Unlike CPU time,
// operations give the same lengths on every machine.
const DefaultBudget = 50

const (
	// A configuration is long enough if its detectable loss is at most enoughLoss times the tolerance. A longer run
	// aims at aimedLoss, because its pilot only estimates the variance.
	enoughLoss, aimedLoss = 1.5, 1.3
	// maxPilots is how often a configuration may be lengthened. Each length is the pilot of the next.
	maxPilots = 3
	// minGrowth is the smallest factor of its length for which a run is worth repeating.
	minGrowth = 1.2
	// blindGrowth is the factor for runs that give no estimate of their variance.
	blindGrowth = 4
)

// lengths records how a night chose the lengths of its runs.
type lengths struct {
	Budget    int     `json:"budget"`
	Tolerance float64 `json:"tolerance"`
	// Requests has the configurations that no earlier night with this budget and tolerance had. The value is 0 if
	// the automatic length is kept.
	Requests map[string]int `json:"requests,omitempty"`
}

// sizer chooses the lengths of the runs for which the spec gives none, and reuses earlier choices.
type sizer struct {
	job       *Job
	specified []spec.Run           // the job's runs, pooled or not as in the baseline
	tonight   *lengths             // nil if the job does not choose lengths
	requests  map[string]int       // all choices so far, by the spec's configuration
	inherited map[string]bool      // the choices of tonight that an earlier release has made
	open      map[string]*spec.Run // a run of the spec that has no length, by the configuration of its results
}

// newSizer continues with the budget and the tolerance of the baseline, which may be nil, unless the job has a budget.
func newSizer(j *Job, h *history, b *baseline) *sizer {
	s := &sizer{job: j, specified: slices.Clone(j.Runs), requests: map[string]int{}, inherited: map[string]bool{}, open: map[string]*spec.Run{}}
	if !slices.ContainsFunc(j.Runs, s.lacksLength) {
		return s
	}
	s.resume(h, b)
	if b != nil && j.Spec.Texts("run-length") == nil {
		s.keepPooling(b.original())
	}
	if b != nil && s.tonight != nil && j.Budget == 0 && b.own[0].Version != sim.Version {
		s.inherit(b.original())
	}
	return s
}

// resume adopts the choices of the earlier nights that had tonight's budget and tolerance.
func (s *sizer) resume(h *history, b *baseline) {
	j := s.job
	l := &lengths{cmp.Or(j.Budget, DefaultBudget), j.Tolerance.Of(regress.Throughput), map[string]int{}}
	if b != nil && j.Budget == 0 {
		automatic := func(r *reports.Result) bool { return r.Settings().ExtendsRequests() }
		if old := h.baseline().Lengths; old != nil {
			l.Budget, l.Tolerance = old.Budget, old.Tolerance
		} else if slices.ContainsFunc(b.own, automatic) {
			return // an earlier release recorded the baseline, and other lengths would replace its runs
		}
	}
	for _, e := range h.entries {
		if e.Lengths != nil && e.Lengths.Budget == l.Budget && e.Lengths.Tolerance == l.Tolerance {
			maps.Copy(s.requests, e.Lengths.Requests)
		}
	}
	s.tonight = l
}

// inherit keeps the lengths of a baseline from another release. The history lists them by that release's commands, which
// lack the flags that now select its defaults.
func (s *sizer) inherit(baseline []*reports.Result) {
	for _, stored := range baseline {
		run, err := store.RequestedRun(stored)
		if err != nil {
			continue
		}
		want := configurationKey(run)
		for _, r := range s.specified {
			key := commandKey(r)
			if _, known := s.requests[key]; known || !s.lacksLength(r) {
				continue
			}
			for _, length := range []int{0, stored.Settings().Requests} {
				if sized, err := withLength(r, length); err == nil && configurationKey(sized) == want {
					s.choose(key, length)
					s.inherited[key] = true
					break
				}
			}
		}
	}
}

// keepPooling gives each configuration the value of run-length that it has in the baseline. The default depends on the
// number of seeds, so adding or dropping one would otherwise replace the runs of all seeds.
func (s *sizer) keepPooling(baseline []*reports.Result) {
	type pooling struct {
		key    string
		pooled bool
	}
	inBaseline := map[pooling]bool{}
	for _, r := range baseline {
		if run, err := store.RequestedRun(r); err == nil {
			inBaseline[pooling{configurationKey(run), r.Settings().PoolsSeeds()}] = true
		}
	}
	for i, r := range s.specified {
		if !s.lacksLength(r) {
			continue
		}
		for _, value := range []string{r.RunLength, "single", "pooled"} {
			r.RunLength = value
			if sized, err := s.sized(r); err == nil && inBaseline[pooling{configurationKey(sized), sized.Length().PoolsSeeds()}] {
				s.specified[i] = r
				break
			}
		}
	}
}

// sized returns r at the length that has been chosen for it, if any.
func (s *sizer) sized(r spec.Run) (spec.Run, error) {
	return withLength(r, s.requests[commandKey(r)])
}

// withLength returns r with a fixed number of requests, unless that is 0.
func withLength(r spec.Run, requests int) (spec.Run, error) {
	if requests == 0 {
		return r, nil
	}
	if err := cmp.Or(r.Set("requests", strconv.Itoa(requests)), r.Set("run-length", "single")); err != nil {
		return r, fmt.Errorf("%s: %w", historyFile, err)
	}
	return r, nil
}

func (s *sizer) lacksLength(r spec.Run) bool {
	return r.Length().ExtendsRequests() && s.job.Spec.Texts("requests") == nil
}

// execute returns the result of each run of the job, at its final length.
func (s *sizer) execute(ctx context.Context, x *runner) ([]*reports.Result, error) {
	for pilots := 0; ; pilots++ {
		runs, err := s.runs()
		if err != nil {
			return nil, err
		}
		results, err := x.execute(ctx, runs)
		if err != nil || pilots == maxPilots || !s.lengthen(results) {
			return results, err
		}
	}
}

// runs returns the job's runs at the lengths chosen so far, and registers the configurations that are new tonight.
func (s *sizer) runs() ([]spec.Run, error) {
	runs := slices.Clone(s.specified)
	for i, r := range s.specified {
		if !s.lacksLength(r) {
			continue
		}
		key := commandKey(r)
		if _, known := s.requests[key]; !known && s.tonight != nil {
			s.choose(key, 0)
		}
		var err error
		if runs[i], err = s.sized(r); err != nil {
			return nil, err
		}
		s.open[commandKey(runs[i])] = &s.specified[i]
	}
	return runs, nil
}

func (s *sizer) choose(key string, requests int) {
	s.requests[key] = requests
	s.tonight.Requests[key] = requests
}

// lengthen takes results as pilots for the configurations that are new tonight, and reports whether any must be longer.
func (s *sizer) lengthen(results []*reports.Result) (longer bool) {
	if s.tonight == nil || len(s.tonight.Requests) == 0 {
		return false
	}
	demands := s.demands(results, regress.Forecast(results, s.job.Tolerance))
	for i, d := range demands {
		if _, isNew := s.tonight.Requests[d.key]; !isNew || s.inherited[d.key] {
			demands[i].growth = 1
		}
	}
	for _, d := range withinBudget(demands, float64(s.tonight.Budget)) {
		if d.growth > 1 {
			s.choose(d.key, twoDigits(d.requests*d.growth))
			longer = true
		}
	}
	return longer
}

// demand says how much longer the runs of a configuration should be.
type demand struct {
	key      string  // of the spec's configuration; "" if the spec gives its length
	requests float64 // the mean over its runs
	cost     float64 // of all its runs, in millions of operations
	growth   float64 // the factor of its length; 1, or at least minGrowth
}

func (s *sizer) demands(results []*reports.Result, forecast *regress.Report) (all []demand) {
	growths := map[string]float64{}
	for _, p := range forecast.Power {
		growths[keyOf(p.Run)] = growth(p, forecast.Tolerance.Of(regress.Throughput))
	}
	for _, runs := range byConfiguration(results) {
		d := demand{growth: growths[keyOf(runs[0])]}
		specified := s.open[keyOf(runs[0])]
		if specified != nil {
			d.key = commandKey(*specified)
		}
		for _, r := range runs {
			d.requests += float64(r.Committed+r.RolledBack+r.GivenUp) / float64(len(runs))
			d.cost += float64(r.Operations) / 1e6
			if specified == nil || r.Outcome().Has(outcome.FailedCheck|outcome.MostlyLate) {
				d.growth = 1
			} else { // A run fails at its limit of virtual time, so leave room for a slower night.
				d.growth = min(d.growth, float64(specified.MaxVirtualTime/4)/float64(r.WindowNS))
			}
		}
		all = append(all, d.scaled(1))
	}
	return all
}

// growth returns the factor by which runs must be longer to detect a loss near the tolerance. The standard error
// falls with the square root of the length.
func growth(p regress.Power, tolerance float64) float64 {
	switch {
	case tolerance == 0, p.DetectableLoss(tolerance) <= enoughLoss*tolerance: // no length reaches a tolerance of 0
		return 1
	case p.Critical >= 1:
		return blindGrowth
	default:
		ratio := p.DetectableLoss(0) / (aimedLoss * tolerance)
		return ratio * ratio
	}
}

func (d demand) scaled(factor float64) demand {
	d.growth *= factor
	if d.growth < minGrowth {
		d.growth = 1
	}
	return d
}

// totals returns the cost of the demands if they are met, and the number that ask for longer runs.
func totals(demands []demand) (cost float64, growing int) {
	for _, d := range demands {
		cost += float64(d.cost * d.growth)
		if d.growth > 1 {
			growing++
		}
	}
	return cost, growing
}

// withinBudget reduces all demands by one factor, which gives them the same detectable loss. No run becomes shorter
// than it is, even if that exceeds the budget.
func withinBudget(demands []demand, budget float64) []demand {
	const step = 0.99
	for {
		if cost, growing := totals(demands); cost <= budget || growing == 0 {
			return demands
		}
		for i, d := range demands {
			demands[i] = d.scaled(step)
		}
	}
}

// twoDigits rounds down to two significant digits.
func twoDigits(x float64) int {
	n, unit := int(x), 1
	for n/unit >= 100 {
		unit *= 10
	}
	return n / unit * unit
}

// asSpecified returns the results of the job's runs with the spec's settings in place of the chosen lengths, which would
// otherwise give each configuration its own chart.
func (s *sizer) asSpecified(results []*reports.Result) []*reports.Result {
	results = slices.Clone(results)
	for i, r := range results {
		run := s.specified[i]
		if s.requests[commandKey(run)] == 0 {
			continue
		}
		c := *r
		c.Record = new(spec.RecordOf(&run))
		if r.Peak != nil {
			peak := *r.Peak
			peak.Command = run.Command()
			c.Peak = &peak
			run = spec.AtLoad(&run, peak.Clients)
		}
		c.Command = run.Command()
		c.Spec, _ = run.MarshalJSON() // its pilot was stored in this form
		results[i] = &c
	}
	return results
}

// outcome describes tonight's choices, or returns "" if there is nothing to say.
func (s *sizer) outcome(results []*reports.Result) string {
	if s.tonight == nil && s.job.Budget != 0 {
		return "--budget has no effect, because the spec determines the length of every run."
	}
	if s.tonight == nil || len(s.tonight.Requests) == len(s.inherited) {
		return ""
	}
	var longer []int
	for _, key := range slices.Sorted(maps.Keys(s.tonight.Requests)) {
		if requests := s.tonight.Requests[key]; requests > 0 && !s.inherited[key] {
			longer = append(longer, requests)
		}
	}
	text := "The new runs keep their automatic lengths."
	if len(longer) > 0 {
		text = fmt.Sprintf("Pilot runs lengthened %s, to at most %s requests.", units.Plural(len(longer), "configuration"), units.Count(uint64(slices.Max(longer))))
	}
	var operations uint64
	for _, r := range results {
		operations += r.Operations
	}
	return fmt.Sprintf("%s A night measures %.1f million operations; the budget is %d million.", text, float64(operations)/1e6, s.tonight.Budget)
}

// shortfall says which budget would give the results the power that the tolerance suggests. It returns "" if they have
// that power, or if no budget helps.
func (s *sizer) shortfall(results []*reports.Result, forecast *regress.Report) string {
	const margin = 1.25 // for the error of the estimated variances
	cost, growing := totals(s.demands(results, forecast))
	if growing == 0 {
		return ""
	}
	budget, reason := int(math.Ceil(margin*cost)), "The runs are too short"
	if s.tonight != nil && budget >= s.tonight.Budget {
		budget = max(budget, s.tonight.Budget+1) // the same budget would reuse the lengths
		reason = "The budget is too small"
	}
	return fmt.Sprintf("%s to detect a loss of %s in %s: run a night with %s, and accept it.",
		reason, units.Share(enoughLoss*forecast.Tolerance.Of(regress.Throughput)), units.Plural(growing, "configuration"), prose.Unbroken("--budget "+strconv.Itoa(budget)))
}
