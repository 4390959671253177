package charts

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// faultsOf returns the faults that were injected in a configuration's runs with the first seed. All these runs
// have the same fault plan, but a run that stops early has fewer faults, so faultsOf returns the longest list.
func faultsOf(conf *configuration) []result.Fault {
	var faults []result.Fault
	for i := range conf.Variants {
		if r := conf.Variants[i].Runs[0]; r.Faulted() && len(r.Availability.Faults) > len(faults) {
			faults = r.Availability.Faults
		}
	}
	return faults
}

// timeOrigin returns where the measurement window of r starts on the time axis. That is 0 without a fault plan.
// With one, the axis counts from the start of the clients, as the fault plan does, so the window starts after the
// warm-up.
func timeOrigin(r *reports.Result) int64 {
	if r.Availability == nil {
		return 0
	}
	return r.WarmupNS
}

// shadeFaults adds the faults to a plot, and returns the new picture and its height. Each fault is a shaded band
// behind the plot and a labelled bar below the plot. Labels inside the plot would collide with the lines and with
// each other.
func (s *Set) shadeFaults(plot *draw.Canvas, height float64, x *draw.Scale, faults []result.Fault, top, bottom float64) (*draw.Canvas, float64) {
	const mostLabels, rowHeight, barHeight = 12, 22.0, 4.0
	c, right := &draw.Canvas{}, x.End+rightMargin
	for i, f := range faults {
		left := x.At(float64(f.FromNS))
		width := max(x.At(float64(f.ToNS))-left, 1)
		c.Begin("fault-band", f.Name+", "+units.Time(int64(f.FromNS))+" to "+units.Time(int64(f.ToNS)))
		c.Box("fill pale", left, top, width, bottom-top)
		if i < mostLabels {
			c.Box("fill", left, height+2, width, barHeight)
		}
		c.End()
		if i < mostLabels {
			name := f.Name
			if s.forPaper {
				name = prose.Capitalized(label.Fault(name))
			}
			name = draw.Shortened(name, right)
			c.Text("mark", min(left, right-draw.TextWidth(name)), height+17, draw.Start, name)
			height += rowHeight
		}
	}
	if more := len(faults) - mostLabels; more > 0 {
		c.Text("mark", plotLeft, height+12, draw.Start, "More faults, shaded only: "+itoa(more))
		height += rowHeight
	}
	c.Add(plot)
	return c, height
}

// timeConfigurations selects the configurations that get a time series chart, those with faults first. The argument most
// limits their number.
func (s *Set) timeConfigurations(most int) []*configuration {
	confs := layout.Sampled(sampleCharts(s, s.faultedConfigurations()), most)
	if room := most - len(confs); room >= 2 { // layout.Sampled needs room for the first and last element
		others := slices.DeleteFunc(slices.Clone(s.confs), func(conf *configuration) bool { return faultsOf(conf) != nil })
		confs = append(confs, layout.Sampled(sampleCharts(s, others), room)...)
	}
	return confs
}

func (s *Set) faultedConfigurations() []*configuration {
	return slices.DeleteFunc(slices.Clone(s.confs), func(conf *configuration) bool { return faultsOf(conf) == nil })
}

// Availability returns the table of each protocol's availability metrics. It has no rows without
// faults.
func (s *Set) Availability() Table {
	var columns []column
	for _, m := range runtext.AvailabilityMetrics() {
		columns = append(columns, column{Cell{m.Title, m.Name}, func(v *overview.Entry) Cell {
			_, raw := m.Mean(v.Runs)
			return Cell{prose.Breakable(runtext.AvailabilityIntervals(v.Runs, m)[0]), raw}
		}})
	}
	return s.table(s.faultedConfigurations(), columns)
}
