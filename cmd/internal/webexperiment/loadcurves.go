package webexperiment

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
)

// addLoadCurves shows latency against throughput. The curves of peaks come first, unless several configurations have
// them: they would then push the comparison off the screen.
func (c *comparison) addLoadCurves(p *page, panel *panel) {
	var curves []chart
	for _, e := range c.figuresOf(panel.runs(), "load-curve") {
		curve := figure(e, "Load curve")
		curve.Unit = "latency against throughput"
		curves = append(curves, curve)
	}
	peaks := table(c.peakTable(panel))
	if peaks != nil && curves != nil {
		curves[0].Conclusion = "The peak is the fewest clients that come within 2% of the highest acceptable throughput, or within " +
			"its noise. A ring can therefore lie short of the maximum of its curve."
	}
	switch {
	case peaks != nil && len(panel.configurations) == 1:
		p.Charts, p.Blocks = append(curves, p.Charts...), peaks
	case curves != nil:
		p.Sections = slices.Insert(p.Sections, 0, section{Title: "Load curves", Charts: curves, Blocks: peaks, Open: peaks != nil})
	}
}

// peakTable has a row for each variant whose load a search has chosen.
func (c *comparison) peakTable(panel *panel) *layout.Table {
	t := &layout.Table{Heads: []string{"Protocol", "Clients at the peak", "Throughput (txn/s)", "Limited by"}, Names: 1, Prose: 1}
	for _, conf := range panel.configurations {
		for i, v := range conf.variants {
			peak := v.runs[0].Peak
			if peak == nil {
				continue
			}
			if i == 0 && len(panel.configurations) > 1 {
				t.Add(title(conf.values))
			}
			t.Add(c.series.byID[v.id].Title, units.Count(uint64(peak.Clients)), c.cell(panel, conf, v.id, throughput), prose.OrNone(label.PeakLimit(peak)))
		}
	}
	return t
}
