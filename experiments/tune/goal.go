package tune

import (
	"slices"
	"strings"

	"interleave/experiments/internal/racing"
	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// leastThroughput is a safeguard against meeting an objective by doing less work. It is a share of the default's
// throughput, and applies unless a constraint bounds throughput.
const leastThroughput = 0.5

// goal is the objective and the constraints. A sample has a value for each metric, then runset.LostShare.
type goal struct {
	metrics     []metric.Metric // the objective, those of the constraints, any missed share, throughput and p99 latency
	constraints []racing.Constraint
	texts       []string            // by constraint
	bounds      []metric.Comparison // by constraint of the user
	given       int                 // the first so many constraints are the user's, the rest safeguards
}

func newGoal(o *Options, runs ...spec.Run) (*goal, error) {
	objective, err := parseObjective(o, runs)
	if err != nil {
		return nil, err
	}
	g := &goal{metrics: []metric.Metric{objective}}
	for _, text := range o.SubjectTo {
		all, err := metric.Constraint.Parse(result.KnownMetrics(), text)
		if err != nil {
			return nil, message.ErrorIn("subject-to", "%q: %w", text, err)
		}
		for _, c := range all {
			g.require(c)
		}
	}
	g.given = len(g.constraints)
	if len(runs) > 0 && !slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Deadline == "" }) {
		g.index(result.MissedMetric.Metric)
	}
	throughput := g.index(overview.Ranking{}.Metric())
	g.index(result.KnownMetrics().MustParse("p99"))
	if !slices.ContainsFunc(g.constraints, func(c racing.Constraint) bool { return c.Metric == throughput && c.Sign > 0 }) && throughput != 0 {
		g.add("throughput >= "+units.Share(leastThroughput)+" of the default",
			racing.Constraint{Metric: throughput, Sign: 1, Of: racing.OfDefault, Factor: leastThroughput})
	}
	g.add("lost requests <= the default + "+units.Share(runset.MaxExtraLoss),
		racing.Constraint{Metric: len(g.metrics), Sign: -1, Of: racing.OfDefault, Factor: 1, Offset: runset.MaxExtraLoss})
	return g, nil
}

func parseObjective(o *Options, runs []spec.Run) (metric.Metric, error) {
	flag, text, better := "maximize", o.Maximize, metric.Higher
	switch {
	case o.Maximize != "" && o.Minimize != "":
		return metric.Metric{}, message.ErrorIn("minimize", "cannot be used with %v: want one objective, and %v for the other metric",
			message.Option("maximize"), message.Option("subject-to"))
	case o.Minimize != "":
		flag, text, better = "minimize", o.Minimize, metric.Lower
	case o.Maximize == "" && search.AnyDeadline(runs...):
		return result.GoodputMetric.Metric, nil
	case o.Maximize == "":
		return overview.Ranking{}.Metric(), nil
	}
	m, err := result.KnownMetrics().Parse(text)
	switch {
	case err != nil:
		return m, message.ErrorIn(flag, "%w", err)
	case m.Better == metric.Neither:
		return m, message.ErrorIn(flag, "%s has no best value: want a metric of performance, such as throughput, p99 or starved", m)
	case m.Better != better && better == metric.Higher:
		return m, message.ErrorIn("maximize", "lower is better for %s: want %v", m, message.OptionValue("minimize", m.String()))
	case m.Better != better:
		return m, message.ErrorIn("minimize", "higher is better for %s: want %v", m, message.OptionValue("maximize", m.String()))
	}
	return m, nil
}

func (g *goal) index(m metric.Metric) int {
	if !slices.Contains(g.metrics, m) {
		g.metrics = append(g.metrics, m)
	}
	return slices.Index(g.metrics, m)
}

func (g *goal) add(text string, c racing.Constraint) {
	g.constraints, g.texts = append(g.constraints, c), append(g.texts, text)
}

// require adds a comparison; an equation is a lower and an upper bound.
func (g *goal) require(c metric.Comparison) {
	k := racing.Constraint{Metric: g.index(c.Metric), Strict: c.Op == "<" || c.Op == ">", Offset: c.Bound}
	text := c.String()
	if c.Relative {
		k.Of, k.Factor, k.Offset = racing.OfBest, c.Bound, 0
		if text[len(text)-1] == '%' {
			text += " of best"
		}
	}
	if k.Sign = -1; c.Op[0] != '>' {
		g.add(text, k)
		g.bounds = append(g.bounds, c)
	}
	if k.Sign = 1; c.Op[0] == '>' || c.Op == "=" && c.Bound > 0 {
		g.add(text, k)
		g.bounds = append(g.bounds, c)
	}
}

func (g *goal) references() (n int) {
	for _, c := range g.constraints {
		if c.Of == racing.OfBest {
			n++
		}
	}
	return n
}

// withheld returns the reason why r meets some constraint of the user with no value. It prefers one that longer runs
// would not remove.
func (g *goal) withheld(r *reports.Result) (why gate.Reason) {
	for _, bound := range g.bounds {
		if next := gate.Against(bound, r); !next.Valid() && (why.Valid() || why.NeedsLongerRuns()) {
			why = next
		}
	}
	return why
}

// These are the reasons for rejecting a run whose backlog grows.
const unstable, tooShort = "unstable", "too short"

func backlogGrows(reason string) bool { return reason == unstable || reason == tooShort }

// sample judges one run. If transient is set, the run need not be in steady state.
func (g *goal) sample(r *reports.Result, transient bool) racing.Sample {
	state, why := steady.Of(r), g.withheld(r)
	s := racing.Sample{Short: needsLongerRuns(state) || why.NeedsLongerRuns()}
	for _, m := range g.metrics {
		v, defined := m.Of(r)
		if !defined {
			v, s.Rejected = 0, m.String()+" is "+m.FormatUndefined()
		}
		s.Values = append(s.Values, v)
	}
	s.Values = append(s.Values, runset.LostShare(r))
	switch {
	case state.Failure != nil:
		s.Rejected = string(r.Verdict)
	case state.Has(outcome.Unstable):
		s.Rejected = unstable
	case r.Committed == 0:
		s.Rejected = "no commits"
	case why.LastingBias():
		s.Rejected = strings.ReplaceAll(why.Bias.Kind(), "-", " ")
	case !why.Valid() && !why.NeedsLongerRuns():
		s.Rejected = strings.ReplaceAll(string(why.Finding), "-", " ")
	case state.Has(outcome.MostlyLate) && !r.Faulted():
		s.Suspect, s.Short = "overloaded", false
	case transient && why.Valid():
	case state.Has(outcome.TooShort):
		s.Suspect = tooShort
	case state.Has(outcome.Trend):
		s.Suspect = "not in steady state"
	case !why.Valid():
		s.Suspect = tooShort
	}
	return s
}

// needsLongerRuns reports whether runs are too short for their values or their stability to be trusted.
func needsLongerRuns(state steady.State) bool {
	return state.Has(outcome.TooShort) || state.Remedy != nil
}
