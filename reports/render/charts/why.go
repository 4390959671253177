package charts

import (
	"math"
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/why"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/suggest"
	"interleave/reports/render/summary"
	"interleave/reports/render/whytext"
	"interleave/reports/result"
)

// WhyKind is the kind of the charts of Controls.
const WhyKind = "why"

// Controls returns a chart for each explanation of the report.
func (s *Set) Controls(r why.Report) (all []Chart) {
	for i := range r.Explanations {
		all = append(all, s.controlsChart(&r.Explanations[i]))
	}
	return all
}

// controlsChart draws a bar from a tie to the lead that each control leaves. The bar has the colour of the row that is ahead.
func (s *Set) controlsChart(e *why.Explanation) Chart {
	shown := slices.DeleteFunc(slices.Clone(e.Controls), func(c why.Control) bool { return c.Lead == nil })
	names := []string{whytext.AsMeasured}
	for _, control := range shown {
		names = append(names, whytext.Name(control))
	}
	shown = slices.Insert(shown, 0, why.Control{Pair: e.Pair, Lead: &e.Lead})

	// All bars need the same unit, so a lead without a factor turns the others into differences too.
	hasFactors := !slices.ContainsFunc(shown, func(c why.Control) bool { return c.Lead.Factor == nil })
	leads := make([]result.Lead, len(shown))
	sizes := make([]result.Interval, len(shown))
	extent := plot.Extent{Wanted: dimension.Linear}
	for i, control := range shown {
		leads[i] = *control.Lead
		if hasFactors {
			sizes[i] = *leads[i].Factor
		} else {
			leads[i].Factor = nil
			sizes[i] = leads[i].Difference
		}
		extent.Add(sizes[i])
	}
	rows, m := rowsOf(names, s.width), measureOf(plot.Measure{By: e.Leader.By})
	const mayBeNegative = true
	x, tie := m.axis(extent.Scale(m.kind(), mayBeNegative, 4, rows.nameWidth, rows.width-valueWidth)), 0.0
	if hasFactors {
		tie, extent.Wanted = 1, dimension.Log
		extent.Add(result.Interval{Mean: tie})
		x = axis{Scale: extent.Scale(metric.Count, false, 4, rows.nameWidth, rows.width-valueWidth), unit: "×"}
	}
	x.name = "Lead in " + e.Leader.By.Metric().Title()

	c := Chart{
		Kind: WhyKind, Under: ranktext.StableTitle(e.Configuration.Stored), Canvas: &draw.Canvas{}, Data: controlsTable(e), width: s.width,
		Title: "Lead of " + ranktext.RowName(e.Leader) + " over " + ranktext.RowName(e.Rival), captions: s.captions,
		Note: "Left of the line, " + ranktext.RowName(e.Rival) + " leads. Solid: as measured, or significantly smaller. Error bars: 95% CI",
	}
	if s.forPaper { // A figure has no heading.
		x.name = c.Title + " in " + e.Leader.By.Metric().Title()
	}
	c.shows = c.Title + " in " + e.Leader.By.Metric().Title() + ", with one cost at a time removed for both"
	c.commands = []string{suggest.CommandFor(e.Leader.Runs).String(), suggest.CommandFor(e.Rival.Runs).String()}
	_, c.facts = summary.Facts(slices.Concat(e.Leader.Runs, e.Rival.Runs))
	c.Height = rows.axis(c.Canvas, x)
	for i, control := range shown {
		ahead, class, text := e.Leader, "bar", whytext.Size(control.Pair, leads[i])
		if sizes[i].Mean < tie {
			ahead = e.Rival
		}
		if i > 0 && !control.Shrinks() {
			class += " pale"
		}
		from, to, y := x.At(tie), x.At(sizes[i].Mean), rows.middle(i)
		c.Canvas.Begin(seriesstyle.Colour(s.styles[ahead.ID]), names[i]+": "+text)
		rows.write(c.Canvas, i, text)
		c.Canvas.Box(class, min(from, to), y-barHeight/2, max(math.Abs(to-from), 0.5), barHeight)
		drawErrorBar(c.Canvas, "range", plot.Symmetric(sizes[i]), x.Scale, y)
		c.Canvas.End()
	}
	c.Canvas.Line("range", x.At(tie), top-2, x.At(tie), rows.bottom())
	c.addHeading(c.Title)
	return c
}

func controlsTable(e *why.Explanation) Table {
	t := Table{Heads: plainRow("control", "effect", "leader", "rival", "difference", "difference_half_width", "factor", "factor_half_width").Cells, Left: 2}
	cells := func(i *result.Interval) []string {
		switch {
		case i == nil:
			return []string{"", ""}
		case !i.Known():
			return []string{ftoa(i.Mean), ""}
		default:
			return []string{ftoa(i.Mean), ftoa(i.Half)}
		}
	}
	for _, c := range slices.Concat([]why.Control{{Kind: "none", Pair: e.Pair, Lead: &e.Lead}}, e.Controls) {
		if l := c.Lead; l != nil {
			row := plainRow(slices.Concat([]string{string(c.Kind), string(c.Effect), ftoa(l.Leader), ftoa(l.Rival)}, cells(&l.Difference), cells(l.Factor))...)
			row.Runs = slices.Concat(c.Leader.Runs, c.Rival.Runs)
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}
