package charts

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/overview"
	"interleave/reports/result"
)

// distribution has the requests of one class under one protocol, from all seeds together.
type distribution struct {
	variant    *overview.Entry
	latencies  percentile.Histogram // of the committed requests
	unfinished percentile.Histogram // the ages of the requests in progress at the end
	maxLatency int64
	threshold  int64  // of starvation; 0 if it is unknown
	lost       uint64 // the requests that were given up
	ended      uint64 // the requests with any outcome
}

func distributionOf(v *overview.Entry, class string) distribution {
	d := distribution{variant: v}
	for _, r := range v.Runs {
		k := r.Class(class)
		if k == nil {
			continue
		}
		// ReadJSON has checked both histograms.
		latencies, _ := percentile.Decode(k.LatencyHistogram)
		unfinished, _ := percentile.Decode(k.UnfinishedHistogram)
		d.latencies, d.unfinished = percentile.Merge(d.latencies, latencies), percentile.Merge(d.unfinished, unfinished)
		d.maxLatency = max(d.maxLatency, k.Latency.MaxNS)
		d.lost += k.GivenUp
		d.ended += k.Committed + k.RolledBack + k.GivenUp
		if k.Starvation != nil && k.Starvation.Threshold != nil {
			d.threshold = k.Starvation.Threshold.AfterNS
		}
	}
	return d
}

// at returns a percentile of latency, unless there are too few commits for it.
func (d *distribution) at(p float64) (ns int64, defined bool) {
	return min(d.latencies.At(p), d.maxLatency), d.latencies.Count() >= percentile.MinSamples(p)
}

// hidesTail reports whether the committed requests alone understate the tail: an unfinished request is older than the
// slowest of them, or the late ones among the unfinished would fill the last percentile.
func (d *distribution) hidesTail() bool {
	var late uint64
	for _, b := range d.unfinished {
		if d.threshold > 0 && b.Max() > d.threshold {
			late += b.Count
		}
	}
	return d.unfinished.At(100) > d.maxLatency || 100*late > d.latencies.Count()
}

func lacksHistograms(v *overview.Entry) bool {
	return slices.ContainsFunc(v.Runs, (*result.Result).LacksHistograms)
}

// LatencyCDFs draws the distribution of latency in up to four configurations. Each has a group, with a chart for each
// class of transactions. Results before version 0.7 have none.
func (s *Set) LatencyCDFs() []Group {
	const most = 4
	for n := most; ; n-- { // The two ends and the telling configurations always fit.
		if confs := s.withTelling(layout.Sampled(sampleCharts(s, s.confs), n)); len(confs) <= most {
			return s.latencyCDFs(confs)
		}
	}
}

func (s *Set) latencyCDFs(confs []*configuration) (groups []Group) {
	for _, conf := range confs {
		var g Group
		if len(s.confs) > 1 {
			g.Title = conf.title
		}
		classes := conf.Variants[0].Runs[0].Classes
		for i := range classes {
			c, ok := s.latencyCDF(conf, classes[i].Name, len(classes) > 1)
			if !ok {
				continue
			}
			c.Under = g.Title
			g.Charts = append(g.Charts, c)
			g.Data = Table{c.Data.Heads, c.Data.Left, append(g.Data.Rows, c.Data.Rows...)}
		}
		if g.Charts != nil {
			groups = append(groups, g)
		}
	}
	return groups
}

// latencyCDF returns the chart of one class, unless it has nothing to show.
func (s *Set) latencyCDF(conf *configuration, class string, named bool) (Chart, bool) {
	var all []distribution
	for _, v := range conf.inTableOrder() {
		if !lacksHistograms(v) {
			all = append(all, distributionOf(v, class))
		}
	}
	if !slices.ContainsFunc(all, func(d distribution) bool { return len(d.latencies)+len(d.unfinished) > 0 }) {
		return Chart{}, false
	}
	confs := []*configuration{conf}
	c := Chart{
		Kind: "latency-cdf", Title: "Latency CDF", Legend: s.legend(confs), Data: s.cdfTable(conf, class, all),
		Note: "Lines: share of committed requests that took at most this long", notes: cdfNotes(conf, all),
	}
	by := rank.ByP99
	if named {
		by = by.OfClass(class)
		c.Of, c.Title = class, c.Title+" of "+class
	}
	c.Canvas, c.Height = newCDFPlot(s, all).draw()
	c.addHeading(c.Title)
	return s.showing(c, by, conf), true
}

// cdfNotes returns the footnotes on what the lines include and leave out.
func cdfNotes(conf *configuration, all []distribution) (notes []string) {
	var old, lost []string
	for _, v := range variantsIn(conf) {
		if lacksHistograms(v) {
			old = append(old, displayName(v))
		}
	}
	for _, d := range all {
		// A share that is too small for a caveat can still exceed the tail that the chart shows.
		if d.lost > 0 {
			lost = append(lost, units.Share(stats.Ratio(d.lost, d.ended))+" under "+displayName(d.variant))
		}
	}
	list := func(heading string, items []string) {
		if items != nil {
			notes = append(notes, heading+": "+strings.Join(items, ", "))
		}
	}
	list("No histogram in results before version 0.7", old)
	list("Given up, and not shown", lost)
	if anyVariant(func(v *overview.Entry) bool { return len(v.Runs) > 1 }, conf) {
		notes = append(notes, "The requests of all seeds are pooled")
	}
	return notes
}

// tabulated are the percentiles in the table of a chart.
var tabulated = []float64{10, 25, 50, 75, 90, 95, 99, 99.9, 99.99}

func (s *Set) cdfTable(conf *configuration, class string, all []distribution) Table {
	t := s.table(nil, nil)
	t.Left++
	t.Heads = append(t.Heads, plain("class"), plain("committed"))
	for _, p := range tabulated {
		m := metric.Percentile(p)
		t.Heads = append(t.Heads, Cell{m.Short, m.Name})
	}
	t.Heads = append(t.Heads, Cell{"max", "latency_max_ns"}, Cell{"late after", "starvation_after_ns"},
		plain("unfinished"), Cell{"oldest", "oldest_unfinished_ns"})
	count := func(n uint64) Cell { return Cell{units.Count(n), strconv.FormatUint(n, 10)} }
	duration := func(ns int64, defined bool) Cell {
		if !defined {
			return Cell{"–", ""}
		}
		return Cell{units.Time(ns), strconv.FormatInt(ns, 10)}
	}
	for _, d := range all {
		r := s.row(conf, d.variant)
		r.Cells = append(r.Cells, plain(class), count(d.latencies.Count()))
		for _, p := range tabulated {
			r.Cells = append(r.Cells, duration(d.at(p)))
		}
		r.Cells = append(r.Cells, duration(d.maxLatency, len(d.latencies) > 0), duration(d.threshold, d.threshold > 0),
			count(d.unfinished.Count()), duration(d.unfinished.At(100), len(d.unfinished) > 0))
		t.Rows = append(t.Rows, r)
	}
	return t
}
