package webexperiment

import (
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/sim"
	"interleave/sim/spec"
)

// timelineLinks makes the links to Watch for the runs of a sweep. They show the first seed, unless another has failed.
type timelineLinks struct {
	settings []weblink.Field // of the sweep
	runs     []spec.Run
	swept    []string // the settings that a link must narrow down
	// listed says that the sweep selects among the combinations of its settings, so that only an index identifies a run.
	listed bool
	index  map[string]int // of each finished run, by its command
}

func newTimelineLinks(s *spec.Spec, runs []spec.Run) *timelineLinks {
	listed := slices.ContainsFunc(settingtable.Selectors, func(name string) bool { return s.Texts(name) != nil })
	l := &timelineLinks{runs: runs, listed: listed, index: map[string]int{}}
	for _, setting := range live.LinkTo(s).Settings {
		l.settings = append(l.settings, weblink.Field(setting))
	}
	for _, name := range spec.RunSettings() {
		given := s.Texts(name) != nil || name == "distribution" // whose default is a list
		if given && slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Get(name) != runs[0].Get(name) }) {
			l.swept = append(l.swept, name)
		}
	}
	return l
}

// record notes the results, which are in the order of the runs and may be nil.
func (l *timelineLinks) record(results []*reports.Result) {
	for i, r := range results {
		if r != nil {
			l.index[runset.RequestedCommand(r)] = i
		}
	}
}

// bySeries reports whether each variant of a configuration needs a link of its own. At peak load or at their best
// values, their settings differ, and a parameter on the x-axis belongs to only some of them.
func (l *timelineLinks) bySeries(c *rank.Configuration) bool {
	ownParam := slices.ContainsFunc(c.Values, func(v dimension.Value) bool { return v.Within == dimension.ProtocolParam })
	return l.listed || ownParam || slices.ContainsFunc(c.Variants, isAtPeak) || slices.ContainsFunc(c.Variants, isAtBestValue)
}

// ofConfiguration returns "" unless the variants share a link, and each has a finished run.
func (l *timelineLinks) ofConfiguration(c *rank.Configuration) string {
	if l.bySeries(c) || slices.ContainsFunc(c.Variants, func(v rank.Variant) bool { return len(v.Runs) == 0 }) {
		return ""
	}
	var runs []*spec.Run
	for _, v := range c.Variants {
		runs = append(runs, &l.runs[l.index[runset.RequestedCommand(v.Runs[0])]])
	}
	return weblink.Format(l.narrow(runs, worthWatching(runsOfVariants(c.Variants))))
}

func runsOfVariants(variants []rank.Variant) (all []*reports.Result) {
	for _, v := range variants {
		all = append(all, v.Runs...)
	}
	return all
}

// worthWatching returns the first run that has failed, or else the first.
func worthWatching(runs []*reports.Result) *reports.Result {
	return runs[max(slices.IndexFunc(runs, func(r *reports.Result) bool { return r.Verdict.Failed() }), 0)]
}

// ofOne links to one of the runs. It returns "" if no link can describe that.
func (l *timelineLinks) ofOne(runs []*reports.Result) string {
	r := worthWatching(runs)
	i := l.index[runset.RequestedCommand(r)]
	switch {
	case l.listed && r.Peak != nil:
		return ""
	case l.listed:
		return weblink.Format(with(l.settings, "point", strconv.Itoa(i)))
	case r.Peak != nil:
		return weblink.Format(with(with(l.narrow([]*spec.Run{&l.runs[i]}, r), "subject-to"), "clients", runset.Clients(r)))
	default:
		return weblink.Format(l.narrow([]*spec.Run{&l.runs[i]}, r))
	}
}

// narrow returns the settings of the sweep, with a single value for each swept one on which the runs agree, and the
// seed of the given result.
func (l *timelineLinks) narrow(runs []*spec.Run, seeded *reports.Result) []weblink.Field {
	fields := l.settings
	for _, name := range l.swept {
		var values []string
		for _, r := range runs {
			if r.Uses(name) && !slices.Contains(values, r.Get(name)) {
				values = append(values, r.Get(name))
			}
		}
		switch {
		case name == "seed":
			fields = with(fields, name, seeded.Setting("seed"))
		case len(values) <= 1:
			fields = with(fields, name, strings.Split(strings.Join(values, ""), "\n")...) // A parameter has a line of its own.
		}
	}
	if runs[0].Length().PoolsSeeds() { // A single seed would otherwise get a longer run.
		fields = with(fields, "run-length", runs[0].RunLength)
	}
	if !slices.ContainsFunc(runs, func(r *spec.Run) bool { return r.Replication != "raft" || !sim.HasExactModel(r) }) {
		fields = with(fields, "replication", "quorum") // It gives the same timelines in a fraction of the time.
	}
	return fields
}

// with returns a copy of fields that has other values of one field.
func with(fields []weblink.Field, name string, values ...string) []weblink.Field {
	fields = slices.DeleteFunc(slices.Clone(fields), func(f weblink.Field) bool { return f.Name == name })
	for _, v := range values {
		fields = append(fields, weblink.Field{Name: name, Value: v})
	}
	return fields
}
