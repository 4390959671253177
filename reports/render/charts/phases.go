package charts

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// AllPhaseSeries is Chart.Of for the figure that stacks the time series of runs with phases.
const AllPhaseSeries = "phases"

// phaseSeries is a time series of the runs with phases.
type phaseSeries struct {
	name, title, unit string
	column            string // in CSV
	by                rank.By
	format            func(float64) string
	of                func(o *result.OverTime, step int) (value float64, defined bool)
}

var (
	phaseThroughput = &phaseSeries{"commits", "Throughput", "txn/s", "throughput", rank.ByThroughput, units.Rate, func(o *result.OverTime, i int) (float64, bool) {
		return 1e9 * stats.Ratio(o.Commits[i], o.StepNS), true
	}}
	phaseAborts = &phaseSeries{"aborts", "Abort rate", "%", "abort_ratio", rank.ByAbortRate, units.Percent, func(o *result.OverTime, i int) (float64, bool) {
		return stats.Ratio(o.Aborts[i], o.Aborts[i]+o.Commits[i]), o.Aborts[i]+o.Commits[i] > 0
	}}
	phaseLatency = &phaseSeries{"latency", "Mean latency", "", "latency_mean_ns", rank.ByMetric(result.MeanLatencyMetric.Metric), func(ns float64) string { return units.Time(int64(ns)) }, func(o *result.OverTime, i int) (float64, bool) {
		return float64(o.LatencyNS[i]), o.LatencyNS[i] > 0
	}}
	phaseBacklog = &phaseSeries{"backlog", "Backlog", "requests", "backlog", rank.ByThroughput, units.Rate, func(o *result.OverTime, i int) (float64, bool) {
		if o.Backlog == nil {
			return 0, false
		}
		return float64(o.Backlog[i]), true
	}}
)

func changesOverTime(v *overview.Entry) bool { return v.Runs[0].ChangesOverTime() }

// ShowsPhases reports whether the time series have phases, and are thus the main charts.
func (s *Set) ShowsPhases() bool { return anyVariant(changesOverTime, s.confs...) }

// phaseStep is a step of the time series that all runs of a variant have.
type phaseStep struct {
	phase, index int
	from, length int64
}

func stepsOf(v *overview.Entry) (all []phaseStep) {
	for i, p := range v.Runs[0].Phases {
		for j := range p.OverTime.Commits {
			if slices.ContainsFunc(v.Runs, func(r *reports.Result) bool { return j >= len(r.Phases[i].OverTime.Commits) }) {
				return all // That run stopped early.
			}
			all = append(all, phaseStep{i, j, p.FromNS + int64(j)*p.OverTime.StepNS, p.OverTime.StepNS})
		}
	}
	return all
}

// estimate returns the mean over the seeds. Two seeds get no interval, because it would be 13 standard errors wide.
func (t *phaseSeries) estimate(v *overview.Entry, at phaseStep) (_ result.Interval, defined bool) {
	var values []float64
	for _, r := range v.Runs {
		if value, ok := t.of(&r.Phases[at.phase].OverTime, at.index); ok {
			values = append(values, value)
		}
	}
	i := result.Interval(stats.Mean95(values))
	if len(values) < 3 {
		i.Half = stats.NoInterval
	}
	return i, values != nil
}

// points returns the line of a variant. A backlog is drawn at the end of its step, and the other values in the middle.
func (t *phaseSeries) points(v *overview.Entry) (all []point) {
	begins := true
	for _, at := range stepsOf(v) {
		i, defined := t.estimate(v, at)
		x := at.from + at.length/2
		if t == phaseBacklog {
			x = at.from + at.length
		}
		if defined {
			all = append(all, point{x: float64(x), y: i.Mean, interval: plot.Symmetric(i), startsSegment: begins})
		}
		begins = !defined
	}
	return all
}

// phaseGroups is OverTime for the configurations with phases.
func (s *Set) phaseGroups() (groups []Group) {
	const most, protocols = 12, 8
	for _, whole := range layout.Sampled(sampleCharts(s, s.confs), most) {
		phased := slices.DeleteFunc(slices.Clone(whole.Variants), func(v overview.Entry) bool { return !changesOverTime(&v) })
		if len(phased) == 0 {
			continue
		}
		conf := whole.only(phased[:min(protocols, len(phased))])
		for _, v := range variantsIn(conf) {
			s.confOf[v] = whole
		}
		all := []*phaseSeries{phaseThroughput, phaseAborts, phaseLatency}
		if anyVariant(hasBacklog, conf) {
			all = append(all, phaseBacklog)
		}
		g := Group{Data: s.phaseTable(whole.only(phased), all)}
		if len(s.confs) > 1 {
			g.Title = conf.title
		}
		for _, series := range all {
			g.Charts = append(g.Charts, s.phaseChart(conf, series))
		}
		if s.forPaper {
			g.Charts = append(g.Charts, s.phaseChart(conf, all...))
		}
		for i := range g.Charts {
			g.Charts[i].Under, g.Charts[i].Data = g.Title, g.Data
		}
		groups = append(groups, g)
	}
	return groups
}

// phaseChart draws the series one below the other, over a common time axis.
func (s *Set) phaseChart(conf *configuration, all ...*phaseSeries) Chart {
	const stackedHeight, gap = 100.0, 16.0
	first, height := conf.Variants[0].Runs[0], plotBottom-top
	c := Chart{Kind: "over-time", Of: all[0].name, Title: all[0].title + " over time"}
	c.Legend = s.legend([]*configuration{conf})
	if len(all) > 1 {
		c.Of, c.Title, height = AllPhaseSeries, "Throughput, aborts and latency over time", stackedHeight
	}
	c.Note = "Vertical lines divide the phases"
	if seeds := len(conf.Variants[0].Runs); seeds > 2 {
		c.Note += "; each line is the mean of " + itoa(seeds) + " seeds, and its band the 95% confidence interval"
	}
	var end int64
	for _, v := range variantsIn(conf) {
		end = max(end, v.Runs[0].Phases[len(v.Runs[0].Phases)-1].ToNS)
	}
	x := timeAxis("Time since clients started", draw.Between(0, float64(end), 6, plotLeft, s.width-rightMargin))
	c = s.showing(c, all[0].by, conf)
	c.Canvas = &draw.Canvas{}
	const nameRoom = 6 // The names of the phases are between the heading and the plot.
	y := float64(nameRoom)
	for i, series := range all {
		p := linePlot{width: s.width, x: x, banded: true, dividers: phaseStarts(first), hidesX: i < len(all)-1}
		for _, v := range variantsIn(conf) {
			p.lines = append(p.lines, s.timeLine(v, series.points(v)))
		}
		p.y = series.axis(p.lines, height)
		picture, bottom := p.draw()
		if i == 0 {
			drawPhaseNames(picture, x.Scale, first.Phases)
		}
		c.Canvas.Place(picture, 0, y)
		c.Height = y + bottom
		y += height + gap
	}
	if faults := faultsOf(conf); faults != nil {
		c.Canvas, c.Height = s.shadeFaults(c.Canvas, c.Height, x.Scale, faults, top+nameRoom, top+y-gap)
	}
	c.addHeading(c.Title)
	return c
}

// axis returns a vertical axis of the given height that fits the lines. The bands may be cut off.
func (t *phaseSeries) axis(lines []line, height float64) axis {
	const wideRange = 30 // a factor, from which a linear scale would hide the latency of the calm phases
	least, most := math.Inf(1), 0.0
	for _, l := range lines {
		for _, p := range l.points {
			least, most = min(least, p.y), max(most, p.y)
		}
	}
	scale := draw.UpTo(most, math.Round(height/22), top+height, top)
	switch {
	case t == phaseLatency && most > wideRange*least:
		scale = draw.ByFactors(least, most, top+height, top)
		if len(scale.Marks) > int(height/16) {
			scale.Marks = slices.DeleteFunc(scale.Marks, func(m float64) bool { return !isPowerOfTen(m) })
		}
		return timeAxis(t.title, scale)
	case t == phaseLatency:
		return timeAxis(t.title, scale)
	case t == phaseAborts:
		return axis{scale, t.title, t.unit, 0.01}
	default:
		return axis{scale, t.title, t.unit, 1}
	}
}

func isPowerOfTen(x float64) bool { return math.Abs(math.Remainder(math.Log10(x), 1)) < 1e-6 }

// phaseStarts returns the times at which the phases change, unless they are too many to tell apart.
func phaseStarts(r *reports.Result) (all []float64) {
	const most = 40
	for i := 1; i < len(r.Phases) && len(r.Phases) <= most; i++ {
		all = append(all, float64(r.Phases[i].FromNS))
	}
	return all
}

// drawPhaseNames writes each name above its phase, as far as there is room.
func drawPhaseNames(c *draw.Canvas, x *draw.Scale, phases []result.Phase) {
	const gap, smallType = 4, 0.9
	free := math.Inf(-1)
	for i := range phases {
		from, to := x.At(float64(phases[i].FromNS)), x.At(float64(phases[i].ToNS))
		name := draw.Shortened(phases[i].Name, max(to-from, 40)/smallType)
		middle, half := (from+to)/2, float64(smallType*draw.TextWidth(name)/2)
		if middle-half >= free && middle+half <= x.End+rightMargin {
			c.Text("mark", middle, top-4, draw.Middle, name)
			free = middle + half + gap
		}
	}
}

// phaseTable has a row for each step of each protocol.
func (s *Set) phaseTable(conf *configuration, all []*phaseSeries) Table {
	t := Table{Heads: plainRow(slices.Concat(s.Overview.Heads, []string{"protocol", "phase"})...).Cells}
	t.Left = len(t.Heads)
	t.Heads = append(t.Heads, Cell{"interval start", "from_ns"}, Cell{"interval length", "step_ns"})
	for _, series := range all {
		t.Heads = append(t.Heads, Cell{series.title, series.column}, Cell{"±", series.column + "_half_width"})
	}
	for _, v := range conf.inTableOrder() {
		runs := v.Runs
		for _, at := range stepsOf(v) {
			cells := append(plainRow(conf.cells...).Cells, Cell{displayName(v), v.Name}, plain(v.Runs[0].Phases[at.phase].Name), timeCell(at.from), timeCell(at.length))
			for _, series := range all {
				var mean, half Cell
				if i, defined := series.estimate(v, at); defined {
					mean = Cell{series.format(i.Mean), ftoa(i.Mean)}
					if i.Known() {
						half = Cell{series.format(i.Half), ftoa(i.Half)}
					}
				}
				cells = append(cells, mean, half)
			}
			t.Rows = append(t.Rows, Row{Cells: cells, Runs: runs})
			runs = nil // The commands of runs with many phases are too long to repeat in each row.
		}
	}
	return t
}

// drawBand shades the confidence intervals of a line, within the plot.
func (p *linePlot) drawBand(c *draw.Canvas, l *line) {
	var band draw.Path
	y := func(v float64) float64 { return p.y.At(min(max(v, p.y.From), p.y.To)) }
	for rest := l.points; len(rest) > 0; {
		n := 1 + slices.IndexFunc(rest[1:], func(at point) bool { return at.startsSegment })
		segment := rest[:cmp.Or(n, len(rest))]
		rest = rest[len(segment):]
		band.Move(p.at(segment[0]), y(segment[0].interval.Low))
		for _, at := range segment {
			band.Line(p.at(at), y(at.interval.High))
		}
		for _, at := range slices.Backward(segment) {
			band.Line(p.at(at), y(at.interval.Low))
		}
		band.Close()
	}
	c.Begin(l.class, "")
	c.Path("fill shade0", band)
	c.End()
}
