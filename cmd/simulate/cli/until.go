package cli

import (
	"context"
	"slices"
	"strconv"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim/spec"
)

// conditionFlag is a flag that takes a condition.
type conditionFlag struct {
	c   *reports.Condition
	all metric.Conjunction // the comparisons of c
	why error              // that the last value was refused
}

func (f *conditionFlag) String() string {
	if f.c == nil {
		return ""
	}
	return f.c.Text
}

func (f *conditionFlag) Set(text string) error {
	f.c, f.why = reports.ParseCondition(text)
	f.all, _ = metric.Until.Parse(reports.KnownMetrics(), text) // the same error
	return f.why
}

// Type implements pflag.Value.
func (f *conditionFlag) Type() string { return "condition" }

func (f *conditionFlag) wanted() string { return wantedExpression(f.why) }

// The highest loads that a search tries, and how closely it finds a limit.
const (
	mostLoad   = 100_000
	resolution = 100 // a hundredth of the load, and one at least
)

// search finds the highest load that the runs of one protocol under one combination of
// settings carry. It doubles the load until the condition holds, or halves it until it does
// not, and then divides what is between. So it finds one crossing where there are several:
// the first that doubling or halving steps over.
type search struct {
	runs    []spec.Run // that differ in nothing but their seed
	start   int
	limit   reports.Limit
	results []*reports.Result // of all loads tried
	loads   []int             // of these
}

// searches divides the runs by what they have in common.
func searches(runs []spec.Run) ([]*search, error) {
	var all []*search
	at := map[string]int{}
	for _, r := range runs {
		load, start := "clients", r.Clients
		if r.Rate > 0 {
			load, start = "rate", max(1, int(r.Rate))
		}
		other := r
		other.Seed, other.Clients = 0, 1
		if r.Rate > 0 {
			other.Clients, other.Rate = r.Clients, 1
		}
		key := other.Command()
		i, ok := at[key]
		if !ok {
			i = len(all)
			at[key] = i
			all = append(all, &search{start: min(start, mostLoad), limit: reports.Limit{Load: load}})
		}
		if s := all[i]; s.start != min(start, mostLoad) {
			return nil, badf("until: %s has several values: want one starting value for the search", load)
		}
		all[i].runs = append(all[i].runs, r)
	}
	return all, nil
}

// next returns the load to try, 0 when the limit is found.
func (s *search) next() int {
	switch low, high := s.limit.Carried, s.limit.Passed; {
	case low == 0 && high == 0:
		return s.start
	case low == 0:
		return high / 2 // 0 after 1: it carries none
	case high == 0 && low == mostLoad:
		return 0
	case high == 0:
		return min(2*low, mostLoad)
	case high-low <= max(1, low/resolution):
		return 0
	default:
		return (low + high) / 2
	}
}

// at returns the runs with a load.
func (s *search) at(load int) ([]spec.Run, error) {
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

// took notes what the runs with a load came to.
func (s *search) took(c *reports.Condition, load int, results []*reports.Result) {
	for _, r := range results {
		s.results, s.loads = append(s.results, r), append(s.loads, load)
	}
	if c.Holds(results) {
		s.limit.Passed, s.limit.Beyond = load, results
	} else {
		s.limit.Carried, s.limit.At = load, results
	}
}

// findLimits searches for the highest load of all protocols side by side, and prints what
// it found: every run that was tried is one of the results.
func (a *app) findLimits(ctx context.Context, runs []spec.Run, o *outputFlags) error {
	all, err := searches(runs)
	if err != nil {
		return err
	}
	o.asked = nil // the runs are chosen as they come: others of the same search may be there
	for err == nil && ctx.Err() == nil {
		var jobs []pool.Job
		var loads []int // by search
		for _, s := range all {
			load := s.next()
			loads = append(loads, load)
			if load == 0 {
				continue
			}
			runs, err := s.at(load)
			if err != nil {
				return err
			}
			for _, r := range runs {
				jobs = append(jobs, jobOf(r, o))
			}
		}
		if len(jobs) == 0 {
			break
		}
		var results []*reports.Result
		results, err = a.performMissing(ctx, jobs, o)
		if err != nil || ctx.Err() != nil {
			break // a search goes by whole rounds
		}
		for i, s := range all {
			if loads[i] > 0 {
				s.took(o.until.c, loads[i], results[:len(s.runs)])
				results = results[len(s.runs):]
			}
		}
	}
	var tried []*reports.Result
	var limits []reports.Limit
	for _, s := range all {
		tried, limits = append(tried, s.sorted()...), append(limits, s.limit)
	}
	return a.conclude(ctx, tried, "search interrupted after "+plural(len(tried), "run"), err, o, func(results []*reports.Result) error {
		switch {
		case o.format == "answer":
			var text layout.Styled
			err := reports.WriteLimits(&text, o.until.c, limits, results, a.screen.width)
			a.show(text.String())
			return err
		case o.format == "table" && len(results) > 0:
			a.show(reports.LimitLines(o.until.c, limits, results, a.screen.width) + "\n")
		}
		return a.showResults(o.format, results)
	})
}

// sorted returns all results by their load.
func (s *search) sorted() []*reports.Result {
	order := make([]int, len(s.results))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(x, y int) int { return s.loads[x] - s.loads[y] })
	sorted := make([]*reports.Result, len(order))
	for i, at := range order {
		sorted[i] = s.results[at]
	}
	return sorted
}
