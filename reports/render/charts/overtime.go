package charts

import (
	"maps"
	"slices"
	"strconv"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result"
)

// timeSeries is one of the series of a result.OverTime.
type timeSeries struct {
	name, title string
	head        Cell    // of its column
	by          rank.By // the metric whose caveats apply to it
	counts      func(*result.OverTime) []uint64
	level       bool // it is a number at the end of each step, and not a count of events within the step
}

var (
	commitSeries = &timeSeries{
		name: "commits", title: "Throughput (txn/s)", head: Cell{"commits/s", "commits"}, by: rank.ByThroughput,
		counts: func(o *result.OverTime) []uint64 { return o.Commits },
	}
	abortSeries = &timeSeries{
		name: "aborts", title: "Aborts (attempts/s)", head: Cell{"aborts/s", "aborted_attempts"}, by: rank.ByAbortRate,
		counts: func(o *result.OverTime) []uint64 { return o.Aborts },
	}
	backlogSeries = &timeSeries{
		name: "backlog", title: "Backlog (requests)", head: plain("backlog"), by: rank.ByThroughput, level: true,
		counts: func(o *result.OverTime) []uint64 { return o.Backlog },
	}
	arrivalSeries = &timeSeries{head: Cell{"arrivals/s", "arrivals"}, counts: func(o *result.OverTime) []uint64 { return o.Arrivals }}
)

// points returns the series of a run. A rate is drawn in the middle of its step.
func (t *timeSeries) points(r *reports.Result) (all []point) {
	step, origin := float64(r.OverTime.StepNS), float64(timeOrigin(r))
	for j, n := range t.counts(&r.OverTime) {
		steps, y := float64(j)+0.5, float64(n)/(step/1e9)
		if t.level {
			steps, y = float64(j+1), float64(n)
		}
		all = append(all, point{x: origin + float64(steps*step), y: y, startsSegment: j == 0})
	}
	return all
}

// highest returns the largest value of the series in the runs with the first seed.
func (t *timeSeries) highest(confs []*configuration) (most float64) {
	for _, v := range variantsIn(confs...) {
		for _, p := range t.points(v.Runs[0]) {
			most = max(most, p.y)
		}
	}
	return most
}

func (t *timeSeries) cell(o *result.OverTime, step int) Cell {
	if step >= len(t.counts(o)) {
		return Cell{}
	}
	n := t.counts(o)[step]
	if t.level {
		return Cell{units.Count(n), strconv.FormatUint(n, 10)}
	}
	return Cell{units.Rate(float64(n) / (float64(o.StepNS) / 1e9)), strconv.FormatUint(n, 10)}
}

func hasBacklog(v *overview.Entry) bool { return len(v.Runs[0].OverTime.Backlog) > 0 }

// ShowsRecovery reports whether the comparison has an open loop with faults. Its time series then have the arrivals and the
// backlog, and are its main charts.
func (s *Set) ShowsRecovery() bool { return anyVariant(hasBacklog, s.faultedConfigurations()...) }

// OverTime draws time series of throughput and aborts over the measurement window. Both drop to zero while a shard
// has no leader. It returns a group for each of up to four configurations. A group shows the runs of the eight
// best protocols with the first seed. If the set ShowsRecovery, there are more groups, with all protocols and the worst seed.
// If it ShowsPhases, the groups have the means over the seeds instead, and also the latency.
func (s *Set) OverTime() []Group {
	if s.ShowsPhases() {
		return s.phaseGroups()
	}
	most, protocols, recovery := 4, 8, s.ShowsRecovery()
	if recovery { // The worst protocols are those that collapse.
		most, protocols = 12, len(s.Protocols)
	}
	var groups []Group
	confs := s.timeConfigurations(most)
	for i := range confs {
		confs[i] = s.withWorstSeedFirst(confs[i])
	}
	for _, whole := range confs {
		conf := whole.only(whole.Variants[:min(protocols, len(whole.Variants))])
		charted, scaled := []*timeSeries{commitSeries, abortSeries}, []*configuration{conf}
		var appended []*timeSeries
		if recovery && anyVariant(hasBacklog, conf) {
			// On a scale of its own, a backlog that drains would look as large as one that does not.
			charted, scaled = []*timeSeries{commitSeries, backlogSeries, abortSeries}, confs
			appended = []*timeSeries{arrivalSeries, backlogSeries}
		}
		g := Group{Data: s.timeTable(whole, appended)}
		if len(g.Data.Rows) == 0 || runset.Committed(runsIn(conf)) == 0 && !anyVariant(hasBacklog, conf) {
			continue // Older results, and runs without a commit, have no time series.
		}
		if len(s.confs) > 1 {
			g.Title = conf.title
		}
		for _, series := range charted {
			c := s.overTime(conf, series, scaled)
			c.Under, c.Data = g.Title, g.Data
			g.Charts = append(g.Charts, c)
		}
		groups = append(groups, g)
	}
	return groups
}

// withWorstSeedFirst returns a configuration whose runs begin with the seed on which most protocols collapse.
func (s *Set) withWorstSeedFirst(conf *configuration) *configuration {
	collapses := make([]int, len(conf.Variants[0].Runs))
	for i := range conf.Variants {
		runs := conf.Variants[i].Runs
		if len(runs) != len(collapses) { // some runs are missing
			return conf
		}
		for seed, r := range runs {
			if r.RecoveryVerdict() == result.Collapsed {
				collapses[seed]++
			}
		}
	}
	worst := slices.Index(collapses, slices.Max(collapses))
	if worst == 0 {
		return conf
	}
	reordered := conf.only(slices.Clone(conf.Variants))
	for _, v := range variantsIn(reordered) {
		v.Runs = slices.Concat(v.Runs[worst:], v.Runs[:worst])
		s.confOf[v] = conf
	}
	return reordered
}

// overTime draws one series of a configuration, on a scale that fits all configurations in scaled.
func (s *Set) overTime(conf *configuration, series *timeSeries, scaled []*configuration) Chart {
	p := linePlot{width: s.width}
	c := Chart{Kind: "over-time", Of: series.name, Title: series.title, Legend: s.legend([]*configuration{conf})}
	last, most := 0.0, series.highest(scaled)
	for _, v := range variantsIn(conf) {
		p.lines = append(p.lines, s.timeLine(v, series.points(v.Runs[0])))
		if o := &v.Runs[0].OverTime; len(o.Commits) > 0 {
			last = max(last, float64(timeOrigin(v.Runs[0])+int64(len(o.Commits))*o.StepNS))
		}
	}
	switch {
	case series == backlogSeries:
		c.Note = "Backlog: requests that are queued or in progress"
	case series == commitSeries && s.ShowsRecovery() && anyVariant(hasBacklog, conf):
		p.arrivals, most = arrivalsOf(conf), max(most, arrivalSeries.highest(scaled))
		c.Title, c.Note = "Arrivals and commits (txn/s)", "Thin line: arrivals; other lines: commits"
		c.Legend = append(c.Legend, arrivalSample())
	}
	name, faults := "Time after warm-up", faultsOf(conf)
	if conf.Variants[0].Runs[0].Availability != nil {
		name = "Time since clients started"
	}
	for _, f := range faults {
		last = max(last, float64(f.ToNS))
	}
	p.x = timeAxis(name, draw.UpTo(last, 6, plotLeft, s.width-rightMargin))
	p.y = axis{Scale: draw.UpTo(most, 6, plotBottom, top), name: c.Title}
	seed := ""
	if v := &conf.Variants[0]; len(v.Runs) > 1 {
		seed = ", seed " + v.Runs[0].Setting("seed")
	}
	c.shows = c.Title + " over time" + seed
	c.Title += seed
	c = s.showing(c, series.by, conf)
	c.Canvas, c.Height = p.draw()
	if faults != nil {
		c.Canvas, c.Height = s.shadeFaults(c.Canvas, c.Height, p.x.Scale, faults, top, plotBottom)
	}
	c.addHeading(c.Title)
	return c
}

// arrivalsOf returns a segment for each load in a configuration. All protocols see the same arrivals, but a named row can have
// a load of its own.
func arrivalsOf(conf *configuration) (all []point) {
	for i := range conf.Variants {
		r := conf.Variants[i].Runs[0]
		sameLoad := func(v overview.Entry) bool {
			other := v.Runs[0].Settings()
			return other.Rate == r.Settings().Rate && other.Fault == r.Settings().Fault
		}
		if !slices.ContainsFunc(conf.Variants[:i], sameLoad) {
			all = append(all, arrivalSeries.points(r)...)
		}
	}
	return all
}

// arrivalClass is the style of the line of arrivals, which is thin and has the colour of no protocol.
const arrivalClass = "line range"

func arrivalSample() Sample {
	sample := Sample{Text: "arrivals", Width: seriesstyle.SampleWidth}
	sample.Canvas.Line(arrivalClass, 0, SampleHeight/2, sample.Width, SampleHeight/2)
	return sample
}

// timeTable has a row for each step of the time series, and columns for each protocol. It shows rates. Its CSV form has
// the counts, and the length of the step. The series in appended come last.
func (s *Set) timeTable(conf *configuration, appended []*timeSeries) Table {
	variants, released := conf.inTableOrder(), []*timeSeries{commitSeries, abortSeries}
	// cells arranges the headings or a row, given the cell for each series of each variant.
	cells := func(settings []string, from, length Cell, of func(*overview.Entry, *timeSeries) Cell) []Cell {
		block := func(all []*timeSeries) (cells []Cell) {
			for _, v := range variants {
				for _, series := range all {
					cells = append(cells, of(v, series))
				}
			}
			return cells
		}
		return slices.Concat(plainRow(settings...).Cells, []Cell{from}, block(released), []Cell{length}, block(appended))
	}
	t := Table{Left: len(s.Overview.Heads)}
	t.Heads = cells(s.Overview.Heads, Cell{"interval start", "from_ns"}, Cell{"interval length", "step_ns"}, func(v *overview.Entry, series *timeSeries) Cell {
		return Cell{displayName(v) + " " + series.head.Shown, v.Name + " " + series.head.Raw}
	})
	// Runs of different lengths have steps of different lengths, and each length has its own rows.
	byStep := map[int64][]*reports.Result{}
	for _, v := range variants {
		r := v.Runs[0]
		byStep[r.OverTime.StepNS] = append(byStep[r.OverTime.StepNS], r)
	}
	for _, step := range slices.Sorted(maps.Keys(byStep)) {
		for j := 0; ; j++ {
			runs := slices.DeleteFunc(slices.Clone(byStep[step]), func(r *reports.Result) bool { return j >= len(r.OverTime.Commits) })
			if len(runs) == 0 {
				break
			}
			from := timeOrigin(runs[0]) + int64(j)*step
			t.Rows = append(t.Rows, Row{Runs: runs, Cells: cells(conf.cells, timeCell(from), timeCell(step), func(v *overview.Entry, series *timeSeries) Cell {
				if !slices.Contains(runs, v.Runs[0]) {
					return Cell{}
				}
				return series.cell(&v.Runs[0].OverTime, j)
			})})
		}
	}
	t.markAppended(len(variants) * len(appended))
	return t
}
