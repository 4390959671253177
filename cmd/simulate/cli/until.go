package cli

import (
	"context"
	"slices"
	"strconv"

	"interleave/internal/analysis/metric"
	"interleave/internal/render/suggest"
	"interleave/reports"
	"interleave/sim/spec"
)

// conditionFlag is the value of --until.
type conditionFlag struct {
	condition *reports.Condition
	all       metric.Conjunction // the comparisons of condition
	err       error              // the reason that the last value was rejected
}

func (f *conditionFlag) isSet() bool { return f.condition != nil }

func (f *conditionFlag) String() string {
	if f.condition == nil {
		return ""
	}
	return f.condition.Text
}

func (f *conditionFlag) Set(text string) error {
	f.condition, f.err = reports.ParseCondition(text)
	f.all, _ = metric.Until.Parse(reports.KnownMetrics(), text) // Any error here equals f.err.
	return f.err
}

// Type implements pflag.Value.
func (f *conditionFlag) Type() string { return "condition" }

func (f *conditionFlag) allowed() string { return allowedExpression(f.err) }

const (
	// maxLoad is the highest load that a search tries.
	maxLoad = 100_000
	// resolution is the precision of a search: it stops when the limit is known to within
	// load/resolution, or to within 1.
	resolution = 100
)

// loadSearch finds the highest load at which a condition does not hold, for one protocol and one combination of
// settings. It doubles the load until the condition holds, or halves it until it does not, and then bisects the
// interval. If the condition is not monotonic in the load, the search finds a boundary within the first interval
// that doubling or halving brackets.
type loadSearch struct {
	runs   []spec.Run // They differ only in their seed.
	start  int
	limit  reports.Limit
	probes []loadProbe // all the loads tried so far
}

// loadProbe is the results of a search's runs at one load.
type loadProbe struct {
	load    int
	results []*reports.Result
}

// newLoadSearches returns one search for each group of runs that differ only in their seed.
func newLoadSearches(runs []spec.Run) ([]*loadSearch, error) {
	var all []*loadSearch
	index := map[string]int{}
	for _, r := range runs {
		load, start := "clients", r.Clients
		if r.Rate > 0 {
			load, start = "rate", max(1, int(r.Rate))
		}
		common := r
		common.Seed, common.Clients = 0, 1
		if r.Rate > 0 {
			common.Clients, common.Rate = r.Clients, 1
		}
		key := common.Command()
		i, ok := index[key]
		if !ok {
			i = len(all)
			index[key] = i
			all = append(all, &loadSearch{start: min(start, maxLoad), limit: reports.Limit{Load: load}})
		}
		if s := all[i]; s.start != min(start, maxLoad) {
			return nil, badf("until: %s has several values: want one starting value for the search", load)
		}
		all[i].runs = append(all[i].runs, r)
	}
	return all, nil
}

// nextLoad returns the load to try next, or 0 if the search is complete.
func (s *loadSearch) nextLoad() int {
	switch low, high := s.limit.Carried, s.limit.Passed; {
	case low == 0 && high == 0:
		return s.start
	case low == 0:
		return high / 2 // This is 0 if the condition holds even at load 1.
	case high == 0 && low == maxLoad:
		return 0
	case high == 0:
		return min(2*low, maxLoad)
	case high-low <= max(1, low/resolution):
		return 0
	default:
		return (low + high) / 2
	}
}

// runsAt returns the search's runs at the given load.
func (s *loadSearch) runsAt(load int) ([]spec.Run, error) {
	runs := slices.Clone(s.runs)
	for i := range runs {
		if err := runs[i].Set(s.limit.Load, strconv.Itoa(load)); err != nil {
			return nil, bad(err)
		}
		if err := runs[i].Validate(); err != nil {
			return nil, bad(err)
		}
	}
	return runs, nil
}

// record narrows the search with the results at one load.
func (s *loadSearch) record(c *reports.Condition, load int, results []*reports.Result) {
	s.probes = append(s.probes, loadProbe{load, results})
	if c.Holds(results) {
		s.limit.Passed, s.limit.Beyond = load, results
	} else {
		s.limit.Carried, s.limit.At = load, results
	}
}

// results returns the results of all the loads tried, in ascending order of load.
func (s *loadSearch) results() []*reports.Result {
	var all []*reports.Result
	for _, p := range slices.SortedStableFunc(slices.Values(s.probes), func(x, y loadProbe) int { return x.load - y.load }) {
		all = append(all, p.results...)
	}
	return all
}

// findLimits implements --until. It advances all the searches in rounds, so that their runs execute
// in parallel. It then prints the limits; the results include every run that was tried.
func findLimits(ctx context.Context, sw *sweep, runs []spec.Run, condition *reports.Condition) error {
	searches, err := newLoadSearches(runs)
	if err != nil {
		return err
	}
	for ctx.Err() == nil {
		var round []spec.Run
		for _, s := range searches {
			if load := s.nextLoad(); load > 0 {
				runs, err := s.runsAt(load)
				if err != nil {
					return err
				}
				round = append(round, runs...)
			}
		}
		if len(round) == 0 {
			break
		}
		var results []*reports.Result
		if results, err = sw.executor.run(ctx, round); err != nil || ctx.Err() != nil {
			break // An incomplete round is discarded.
		}
		for _, s := range searches {
			if load := s.nextLoad(); load > 0 {
				s.record(condition, load, results[:len(s.runs)])
				results = results[len(s.runs):]
			}
		}
	}
	var tried []*reports.Result
	var limits []reports.Limit
	for _, s := range searches {
		tried, limits = append(tried, s.results()...), append(limits, s.limit)
	}
	return sw.publish(ctx, tried, err, "search interrupted after "+plural(len(tried), "run"), func() error {
		switch format, width := sw.output.format, sw.env.terminal.width; {
		case format == formatAnswer:
			text := sw.env.newOutput(suggest.Context{})
			err := reports.WriteLimits(text, condition, limits, tried, width)
			sw.env.show(text.String())
			return err
		case format == formatTable && len(tried) > 0:
			sw.env.show(reports.LimitLines(condition, limits, tried, width) + "\n")
		}
		return sw.output.print(sw.spec, tried)
	})
}
