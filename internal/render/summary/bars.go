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

// bars returns a bar chart for each configuration, with a line for each protocol. room is the number of lines
// available; protocols that do not fit are listed afterwards with their values.
func (w *bodyWriter) bars(room int) string {
	rows := w.columns()
	var listed []rank.Variant
	var b strings.Builder
	for i := range w.Configurations {
		conf := &w.Configurations[i]
		if i > 0 {
			b.WriteString("\n")
		} else {
			b.WriteString(rows.heads())
		}
		if len(w.Configurations) > 1 {
			b.WriteString(ranktext.Title(conf) + "\n")
		}
		strong, weak, best := conf.ByRank(true), conf.ByRank(false), conf.Standing().Best()
		shown, also, top := strong, "", &conf.Contenders()[0]
		if len(strong)+len(weak)+4 > room {
			shown = strong[:min(len(strong), max(1, room-9))] // the headings and the lists take up to nine lines
			also = w.listValues("others", strong[len(shown):])
		}
		for j := range shown {
			b.WriteString(rows.line(&shown[j], top, shown[j].Name == best))
		}
		listed = append(listed, shown...)
		b.WriteString(also)
		switch {
		case len(weak) == 0:
		case also != "":
			b.WriteString(w.listValues(ranktext.WeakerHeading, weak))
		default:
			b.WriteString(w.Style.Faint(ranktext.WeakerHeading) + "\n")
			listed = append(listed, weak...)
			for j := range weak {
				b.WriteString(rows.line(&weak[j], top, weak[j].Name == best))
			}
		}
	}
	if rows.overhead > 0 && !listsPeaks(w.Comparison) {
		b.WriteString(w.Style.Faint(ranktext.OverheadNote(listed)))
	}
	return b.String()
}

// listValues lists variants with their values.
func (w *bodyWriter) listValues(lead string, all []rank.Variant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].Name+layout.NoBreak+ranktext.ValueText(&all[i]))
	}
	return w.Wrap(lead + ": " + strings.Join(parts, ", "))
}

// contextColumn shows a metric beside the one that is ranked.
type contextColumn struct {
	heads [2]string
	width int
	cell  func(*rank.Variant) string
}

var (
	abortColumn = contextColumn{[2]string{"abort", "rate"}, 5, func(v *rank.Variant) string {
		return units.Share(v.Mean(func(r *result.Result) float64 { return r.AbortRatio }))
	}}
	p99Column = contextColumn{[2]string{"p99", "latency"}, 8, func(v *rank.Variant) string {
		return prose.OrDash(v.Runs[0].Committed, prose.Time(v.Mean(func(r *result.Result) float64 { return float64(r.Latency.P99NS) })))
	}}
	throughputColumn = contextColumn{[2]string{"", "txn/s"}, 7, func(v *rank.Variant) string { return units.Rate(v.Throughput().Mean) }}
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

// remarkColumn is the last column, which says what holds a variant back.
type remarkColumn struct {
	heads [2]string
	cell  func(*rank.Variant, layout.Styler) string
	// required says that the column is never omitted. The table gives up its padding and wraps long names instead.
	required bool
}

var overheadColumn = remarkColumn{[2]string{"main overhead", "(% of latency)"}, ranktext.OverheadCell, false}

// columns holds the widths of the columns of a bar chart. The bar and overhead columns are omitted if their
// width is 0.
type columns struct {
	name, value, ratio, bar, overhead int
	maxValue                          float64 // value of the longest bar
	by                                rank.By
	context                           [2]contextColumn
	remark                            remarkColumn
	style                             layout.Styler
	compact                           bool // there is no bar, and no padding beside it
}

const (
	ratioHead   = "vs best"
	tooShort    = "too short"
	minBarWidth = 4
)

// columns chooses widths that fit all variants. If space is short, it omits the bars first, and then
// the overhead.
func (w *bodyWriter) columns() *columns {
	cols := &columns{ratio: len(ratioHead), style: w.Style, by: w.By, context: contextColumns(w.By), remark: overheadColumn}
	if listsPeaks(w.Comparison) {
		cols.context, cols.remark = [2]contextColumn{clientsColumn, p99Column}, limitColumn
		if !w.By.Default() {
			cols.context[1] = throughputColumn
		}
	}
	for _, conf := range w.Configurations {
		for i := range conf.Variants {
			v := &conf.Variants[i]
			cols.name, cols.value = max(cols.name, layout.Width(v.Name)), max(cols.value, layout.Width(ranktext.ValueText(v)))
			if cols.maxValue = max(cols.maxValue, v.Value.Mean); v.Exclusion() != rank.NoIsolation {
				cols.ratio = max(cols.ratio, len(ranktext.ExclusionText(v)))
			}
			if v.TooShort() {
				cols.ratio = max(cols.ratio, len(tooShort))
			}
			if cell := cols.remark.cell(v, w.Style); cell != "" && !w.Faulted() {
				cols.overhead = max(cols.overhead, len(cols.remark.heads[1]), layout.Width(cell))
			}
		}
	}
	cols.value = max(cols.value, layout.Width(w.By.Metric().String())-cols.name)
	room := w.Width - layout.Width(cols.row("", "", "", "", "", "", ""))
	if excess := -room - len("  "); excess > 0 { // the row ends in two spaces
		cols.name -= excess // longer names get a line of their own
	}
	if cols.overhead > room && cols.remark.required {
		cols.compact = true
		cols.name -= max(0, cols.overhead+layout.Width(cols.row("", "", "", "", "", "", ""))-w.Width)
		return cols
	}
	if cols.overhead > room {
		cols.overhead = 0
	}
	if room -= cols.overhead; room >= minBarWidth {
		cols.bar = min(room, w.Width/5)
	}
	return cols
}

func (w *columns) heads() string {
	overhead, unit := "", ""
	if w.overhead > 0 {
		overhead, unit = w.remark.heads[0], w.remark.heads[1]
	}
	x, y := w.context[0].heads, w.context[1].heads
	return endLine(w.row("", "", "", "", x[0], y[0], overhead)) + endLine(w.row(w.by.Metric().String(), "95% CI", ratioHead, "", x[1], y[1], unit))
}

func endLine(line string) string { return strings.TrimRight(line, " ") + "\n" }

func (w *columns) row(nameAndRate, half, ratio, bar, x, y, overhead string) string {
	middle := layout.PadLeft(ratio, w.ratio+1) + " " + layout.Pad(bar, w.bar)
	if w.compact {
		middle = layout.PadLeft(ratio, w.ratio)
	}
	return strings.Join([]string{
		layout.PadLeft(nameAndRate, w.name+1+w.value), layout.PadLeft(half, 7), middle,
		layout.PadLeft(x, w.context[0].width), layout.PadLeft(y, w.context[1].width), "", overhead,
	}, " ")
}

// line returns the line of one variant, with its value relative to that of top.
func (w *columns) line(v, top *rank.Variant, best bool) string {
	half, relative, overhead := "–", "–", ""
	if t := v.Value; t.Known() && w.by.Metric().Unit == metric.Share { // a percentage of a percentage would mislead
		half = "±" + units.Percent(max(t.Half, 0.001))
	} else if t.Known() && t.Mean > 0 {
		half = "±" + units.Share(max(t.Half/t.Mean, 0.001))
	}
	switch {
	case !v.Ranked() && v.Exclusion() != rank.NoIsolation:
		relative = w.style.Bad(ranktext.ExclusionText(v))
	case v.TooShort():
		relative = w.style.Wait(tooShort)
	case v.OtherWork: // the two did different work, so a ratio would mislead
	case best:
		relative = w.style.Good("best")
	case top.Ranked() && top.Value.Mean > 0 && v.Value.Mean >= 0:
		relative = prose.MarkUnsteady(v.Unsteady() || top.Unsteady(), units.Digits(v.Value.Mean/top.Value.Mean)+"×")
	}
	if w.overhead > 0 {
		overhead = w.remark.cell(v, w.style)
	}
	bar := w.style.Good(blocks(max(v.Value.Mean, 0) / max(w.maxValue, 1e-9) * float64(w.bar)))
	above, name := "", v.Name
	if layout.Width(name) > w.name {
		above, name = name+"\n", ""
	}
	return above + endLine(w.row(layout.Pad(name, w.name+1)+layout.PadLeft(ranktext.ValueText(v), w.value), half, relative, bar, w.context[0].cell(v), w.context[1].cell(v), overhead))
}

// blocks draws a bar of the given length, with a resolution of an eighth of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}
