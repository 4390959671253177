package charts

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/draw"
)

// faultsOf returns the faults in the runs with a scene's first seed. All runs have the same plan, but
// one that stops early has fewer faults, so it returns the longest list.
func faultsOf(scene *reports.Scene) []reports.Fault {
	var faults []reports.Fault
	for i := range scene.Entries {
		if r := scene.Entries[i].Runs[0]; r.Faulted() && len(r.Availability.Faults) > len(faults) {
			faults = r.Availability.Faults
		}
	}
	return faults
}

// timeOrigin is where the window of r starts on the time axis. With faults, the axis counts from
// the start of the clients, as the plan does.
func timeOrigin(r *reports.Result) int64 {
	if r.Availability == nil {
		return 0
	}
	return r.WarmupNS
}

// shadeFaults returns the plot on top of a band for each fault, with a labelled bar for each below
// it, and the new height. Labels inside the plot would collide with the lines and each other.
func shadeFaults(plot *draw.Canvas, height float64, x *draw.Scale, faults []reports.Fault) (*draw.Canvas, float64) {
	const mostLabels, rowHeight, barHeight = 12, 22.0, 4.0
	c := &draw.Canvas{}
	for i, f := range faults {
		left := x.At(float64(f.FromNS))
		width := max(x.At(float64(f.ToNS))-left, 1)
		c.Begin(draw.Part(draw.Lost, 2), f.Name+", "+reports.FormatTime(float64(f.FromNS))+" to "+reports.FormatTime(float64(f.ToNS)))
		c.Box("fill pale", left, top, width, plotBottom-top)
		if i < mostLabels {
			c.Box("fill", left, height+2, width, barHeight)
		}
		c.End()
		if i < mostLabels {
			name := draw.Shortened(f.Name, draw.Width)
			c.Text("mark", min(left, draw.Width-draw.TextWidth(name)), height+17, draw.Start, name)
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

// timeScenes returns at most that many scenes to draw over time, those with faults first.
func (s *Set) timeScenes(most int) []*reports.Scene {
	scenes := layout.Sampled(sampleCharts(s, s.faultedScenes()), most)
	if room := most - len(scenes); room >= 2 { // a sample has a first and a last
		others := slices.DeleteFunc(s.scenes(), func(scene *reports.Scene) bool { return faultsOf(scene) != nil })
		scenes = append(scenes, layout.Sampled(sampleCharts(s, others), room)...)
	}
	return scenes
}

func (s *Set) faultedScenes() []*reports.Scene {
	return slices.DeleteFunc(s.scenes(), func(scene *reports.Scene) bool { return faultsOf(scene) == nil })
}

// Availability returns the table of each protocol's availability metrics. It has no rows without
// faults.
func (s *Set) Availability() Table {
	var columns []column
	for _, m := range reports.AvailabilityMetrics() {
		columns = append(columns, column{Cell{m.Title, m.Name}, func(e *reports.Entry) Cell {
			text, raw := m.Mean(e.Runs)
			return Cell{text, raw}
		}})
	}
	return s.table(s.faultedScenes(), columns)
}
