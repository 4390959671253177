package summary

import (
	"math"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// bars shows each scene by itself, with a line for each protocol. What has no room is
// named behind the others with its value.
func (a *bodyWriter) bars(room int) string {
	rows := a.columns()
	var listed []rank.Variant
	var b strings.Builder
	for i := range a.Configurations {
		s := &a.Configurations[i]
		if i > 0 {
			b.WriteString("\n")
		} else {
			b.WriteString(rows.heads())
		}
		if len(a.Configurations) > 1 {
			b.WriteString(ranktext.Title(s) + "\n")
		}
		strong, weak, best := s.ByRank(true), s.ByRank(false), s.Best()
		shown, also, top := strong, "", &s.Contenders()[0]
		if len(strong)+len(weak)+4 > room {
			shown = strong[:min(len(strong), max(1, room-9))] // the heads and the rest take up to nine lines
			also = a.rates("others", strong[len(shown):])
		}
		for j := range shown {
			b.WriteString(rows.line(&shown[j], top, shown[j].Name == best))
		}
		listed = append(listed, shown...)
		b.WriteString(also)
		switch {
		case len(weak) == 0:
		case also != "":
			b.WriteString(a.rates(ranktext.WeakerHeading, weak))
		default:
			b.WriteString(a.Style.Faint(ranktext.WeakerHeading) + "\n")
			listed = append(listed, weak...)
			for j := range weak {
				b.WriteString(rows.line(&weak[j], top, false))
			}
		}
	}
	if rows.overhead > 0 {
		b.WriteString(a.Style.Faint(ranktext.OverheadNote(listed)))
	}
	return b.String()
}

// rates names contestants with their values.
func (a *bodyWriter) rates(lead string, all []rank.Variant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].Name+layout.NoBreak+ranktext.ValueText(&all[i]))
	}
	return a.Wrap(lead + ": " + strings.Join(parts, ", "))
}

// contextColumn shows a metric beside the one that is ranked.
type contextColumn struct {
	heads [2]string
	width int
	cell  func(*rank.Variant) string
}

var (
	abortColumn = contextColumn{[2]string{"abort", "rate"}, 5, func(c *rank.Variant) string {
		return units.Share(c.Mean(func(r *result.Result) float64 { return r.AbortRatio }))
	}}
	p99Column = contextColumn{[2]string{"p99", "latency"}, 8, func(c *rank.Variant) string {
		return prose.OrDash(c.Runs[0].Committed, prose.Time(c.Mean(func(r *result.Result) float64 { return float64(r.Latency.P99NS) })))
	}}
	throughputColumn = contextColumn{[2]string{"", "txn/s"}, 7, func(c *rank.Variant) string { return units.Rate(c.Throughput().Mean) }}
)

func contextColumns(by rank.By) [2]contextColumn {
	switch {
	case by.Default():
		return [2]contextColumn{abortColumn, p99Column}
	case by.Metric() == result.AbortRateMetric.Metric:
		return [2]contextColumn{throughputColumn, p99Column}
	default:
		return [2]contextColumn{throughputColumn, abortColumn}
	}
}

// columns are the widths of the summary's cells. A bar or overhead of 0 is left out.
type columns struct {
	name, rate, ratio, bar, overhead int
	most                             float64 // value of the longest bar
	by                               rank.By
	context                          [2]contextColumn
	style                            layout.Styler
}

const (
	ratioHead    = "vs best"
	overheadUnit = "(% of latency)"
	leastBar     = 4
)

// columns fits all contestants. If room is short, the bars go first, then the overhead.
func (a *bodyWriter) columns() *columns {
	w := &columns{ratio: len(ratioHead), style: a.Style, by: a.By, context: contextColumns(a.By)}
	for _, s := range a.Configurations {
		for i := range s.Variants {
			c := &s.Variants[i]
			w.name, w.rate = max(w.name, layout.Width(c.Name)), max(w.rate, layout.Width(ranktext.ValueText(c)))
			if w.most = max(w.most, c.Value.Mean); c.Exclusion() != rank.NoIsolation {
				w.ratio = max(w.ratio, len(ranktext.ExclusionText(c)))
			}
			if cell := ranktext.OverheadCell(c, a.Style); cell != "" && !a.Faulted() {
				w.overhead = max(w.overhead, len(overheadUnit), layout.Width(cell))
			}
		}
	}
	w.rate = max(w.rate, layout.Width(a.By.Metric().String())-w.name)
	room := a.Width - layout.Width(w.row("", "", "", "", "", "", ""))
	if excess := -room - len("  "); excess > 0 { // the row ends in two spaces
		w.name -= excess // longer names get a line of their own
	}
	if w.overhead > room {
		w.overhead = 0
	}
	if room -= w.overhead; room >= leastBar {
		w.bar = min(room, a.Width/5)
	}
	return w
}

func (w *columns) heads() string {
	overhead, unit := "", ""
	if w.overhead > 0 {
		overhead, unit = "main overhead", overheadUnit
	}
	x, y := w.context[0].heads, w.context[1].heads
	return endLine(w.row("", "", "", "", x[0], y[0], overhead)) + endLine(w.row(w.by.Metric().String(), "95% CI", ratioHead, "", x[1], y[1], unit))
}

func endLine(line string) string { return strings.TrimRight(line, " ") + "\n" }

func (w *columns) row(nameAndRate, half, ratio, bar, x, y, overhead string) string {
	return strings.Join([]string{
		layout.PadLeft(nameAndRate, w.name+1+w.rate), layout.PadLeft(half, 7), layout.PadLeft(ratio, w.ratio+1),
		layout.Pad(bar, w.bar), layout.PadLeft(x, w.context[0].width), layout.PadLeft(y, w.context[1].width), "", overhead,
	}, " ")
}

// line is one protocol, with its value relative to that of top.
func (w *columns) line(c, top *rank.Variant, best bool) string {
	half, relative, overhead := "–", "–", ""
	if t := c.Value; t.Known() && w.by.Metric().Unit == metric.Share { // a percentage of a percentage would mislead
		half = "±" + units.Percent(max(t.Half, 0.001))
	} else if t.Known() && t.Mean > 0 {
		half = "±" + units.Share(max(t.Half/t.Mean, 0.001))
	}
	switch {
	case !c.Ranked() && c.Exclusion() != rank.NoIsolation:
		relative = w.style.Bad(ranktext.ExclusionText(c))
	case c.OtherWork: // a ratio would compare unlike things
	case best:
		relative = w.style.Good("best")
	case top.Ranked() && top.Value.Mean > 0 && c.Value.Mean >= 0:
		relative = prose.MarkUnsteady(c.Unsteady() || top.Unsteady(), units.Digits(c.Value.Mean/top.Value.Mean)+"×")
	}
	if w.overhead > 0 {
		overhead = ranktext.OverheadCell(c, w.style)
	}
	bar := w.style.Good(blocks(max(c.Value.Mean, 0) / max(w.most, 1e-9) * float64(w.bar)))
	above, name := "", c.Name
	if layout.Width(name) > w.name {
		above, name = name+"\n", ""
	}
	return above + endLine(w.row(layout.Pad(name, w.name+1)+layout.PadLeft(ranktext.ValueText(c), w.rate), half, relative, bar, w.context[0].cell(c), w.context[1].cell(c), overhead))
}

// blocks draws a length in eighths of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}
