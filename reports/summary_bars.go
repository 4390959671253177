package reports

import (
	"math"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// bars shows each scene by itself, with a line for each protocol. What has no room is
// named behind the others with its value.
func (a *bodyWriter) bars(room int) string {
	rows := a.columns()
	var listed []contestant
	var b strings.Builder
	for i := range a.scenes {
		s := &a.scenes[i]
		if i > 0 {
			b.WriteString("\n")
		} else {
			b.WriteString(rows.heads())
		}
		if len(a.scenes) > 1 {
			b.WriteString(sceneTitle(s) + "\n")
		}
		strong, weak, best := s.byRank(true), s.byRank(false), s.best()
		shown, also, top := strong, "", &s.rivals()[0]
		if len(strong)+len(weak)+4 > room {
			shown = strong[:min(len(strong), max(1, room-9))] // the heads and the rest take up to nine lines
			also = a.rates("others", strong[len(shown):])
		}
		for j := range shown {
			b.WriteString(rows.line(&shown[j], top, shown[j].name == best))
		}
		listed = append(listed, shown...)
		b.WriteString(also)
		switch {
		case len(weak) == 0:
		case also != "":
			b.WriteString(a.rates(weakerHeading, weak))
		default:
			b.WriteString(a.style.Faint(weakerHeading) + "\n")
			listed = append(listed, weak...)
			for j := range weak {
				b.WriteString(rows.line(&weak[j], top, false))
			}
		}
	}
	if rows.overhead > 0 {
		b.WriteString(a.style.Faint(overheadNote(listed)))
	}
	return b.String()
}

// rates names contestants with their values.
func (a *bodyWriter) rates(lead string, all []contestant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].name+layout.NoBreak+valueText(&all[i]))
	}
	return a.wrap(lead + ": " + strings.Join(parts, ", "))
}

// contextColumn shows a metric beside the one that is ranked.
type contextColumn struct {
	heads [2]string
	width int
	cell  func(*contestant) string
}

var (
	abortColumn = contextColumn{[2]string{"abort", "rate"}, 5, func(c *contestant) string {
		return units.Share(c.mean(func(r *Result) float64 { return r.AbortRatio }))
	}}
	p99Column = contextColumn{[2]string{"p99", "latency"}, 8, func(c *contestant) string {
		return ofCommits(c.runs[0].Committed, floatTime(c.mean(func(r *Result) float64 { return float64(r.Latency.P99NS) })))
	}}
	throughputColumn = contextColumn{[2]string{"", "txn/s"}, 7, func(c *contestant) string { return units.Rate(c.throughput().Mean) }}
)

func contextColumns(by rankBy) [2]contextColumn {
	switch {
	case by.Default():
		return [2]contextColumn{abortColumn, p99Column}
	case by.Metric() == abortRateMetric.Metric:
		return [2]contextColumn{throughputColumn, p99Column}
	default:
		return [2]contextColumn{throughputColumn, abortColumn}
	}
}

// columns are the widths of the summary's cells. A bar or overhead of 0 is left out.
type columns struct {
	name, rate, ratio, bar, overhead int
	most                             float64 // value of the longest bar
	by                               rankBy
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
	w := &columns{ratio: len(ratioHead), style: a.style, by: a.by, context: contextColumns(a.by)}
	for _, s := range a.scenes {
		for i := range s.contestants {
			c := &s.contestants[i]
			w.name, w.rate = max(w.name, layout.Width(c.name)), max(w.rate, layout.Width(valueText(c)))
			if w.most = max(w.most, c.value.Mean); c.exclusion() != noIsolation {
				w.ratio = max(w.ratio, len(exclusionText(c)))
			}
			if cell := overheadCell(c, a.style); cell != "" && !a.faulted() {
				w.overhead = max(w.overhead, len(overheadUnit), layout.Width(cell))
			}
		}
	}
	w.rate = max(w.rate, layout.Width(a.by.Metric().String())-w.name)
	room := a.width - layout.Width(w.row("", "", "", "", "", "", ""))
	if excess := -room - len("  "); excess > 0 { // the row ends in two spaces
		w.name -= excess // longer names get a line of their own
	}
	if w.overhead > room {
		w.overhead = 0
	}
	if room -= w.overhead; room >= leastBar {
		w.bar = min(room, a.width/5)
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
func (w *columns) line(c, top *contestant, best bool) string {
	half, relative, overhead := "–", "–", ""
	if t := c.value; t.Known() && w.by.Metric().Unit == metric.Share { // a percentage of a percentage would mislead
		half = "±" + units.Percent(max(t.Half, 0.001))
	} else if t.Known() && t.Mean > 0 {
		half = "±" + units.Share(max(t.Half/t.Mean, 0.001))
	}
	switch {
	case !c.ranked() && c.exclusion() != noIsolation:
		relative = w.style.Bad(exclusionText(c))
	case c.otherWork: // a ratio would compare unlike things
	case best:
		relative = w.style.Good("best")
	case top.ranked() && top.value.Mean > 0 && c.value.Mean >= 0:
		relative = doubted(c.unsteady() || top.unsteady(), units.Digits(c.value.Mean/top.value.Mean)+"×")
	}
	if w.overhead > 0 {
		overhead = overheadCell(c, w.style)
	}
	bar := w.style.Good(blocks(max(c.value.Mean, 0) / max(w.most, 1e-9) * float64(w.bar)))
	above, name := "", c.name
	if layout.Width(name) > w.name {
		above, name = name+"\n", ""
	}
	return above + endLine(w.row(layout.Pad(name, w.name+1)+layout.PadLeft(valueText(c), w.rate), half, relative, bar, w.context[0].cell(c), w.context[1].cell(c), overhead))
}

// blocks draws a length in eighths of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}
