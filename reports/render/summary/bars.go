package summary

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// bars returns a bar chart for each configuration, with a line for each protocol.
func (w *bodyWriter) bars() string {
	rows := w.columns()
	var b strings.Builder
	for i, conf := range skewFirst(w.Configurations, firstRun) {
		if i > 0 {
			b.WriteString("\n")
		} else {
			b.WriteString(rows.heads())
		}
		if len(w.Configurations) > 1 {
			b.WriteString(ranktext.Title(&conf) + "\n")
		}
		strong, weak, standing := rank.InRowOrder(conf.ByRank(true)), rank.InRowOrder(conf.ByRank(false)), conf.Standing()
		rows.scaleTo(conf.Variants)
		for j := range strong {
			b.WriteString(rows.line(strong[j].Name, &strong[j], standing))
		}
		if len(weak) > 0 {
			b.WriteString(w.Style.Faint(ranktext.WeakerHeading) + "\n")
		}
		for j := range weak {
			b.WriteString(rows.line(weak[j].Name, &weak[j], standing))
		}
	}
	return b.String()
}

// contextColumn shows a metric beside the one that is ranked.
type contextColumn struct {
	heads [2]string
	width int
	cell  func(*rank.Variant) string
}

var (
	abortColumn      = contextColumn{[2]string{"abort", "rate"}, 5, func(v *rank.Variant) string { return runtext.ShareCell(result.AbortRateMetric.Metric, v.Runs...) }}
	p99Column        = latencyColumn(result.P99Metric.Metric)
	missedColumn     = contextColumn{[2]string{"", "missed"}, 6, func(v *rank.Variant) string { return runtext.ShareCell(result.MissedMetric.Metric, v.Runs...) }}
	failedColumn     = contextColumn{[2]string{"", "failed"}, 6, func(v *rank.Variant) string { return runtext.ShareCell(result.FailedMetric.Metric, v.Runs...) }}
	throughputColumn = contextColumn{[2]string{"", "txn/s"}, 7, func(v *rank.Variant) string { return units.Rate(v.Throughput().Mean) }}
)

// boundedLatencyColumn shows the first percentile that the condition of a peak bounds, if there is one. Beside such
// a bound, p99 could look like a violation.
func boundedLatencyColumn(condition string) (contextColumn, bool) {
	bounds, _ := peakload.ParseCondition(condition) // nil if it names a metric that this build lacks
	for _, m := range bounds.Metrics() {
		if _, ok := metric.ParsePercentile(m.Name); ok {
			return latencyColumn(m), true
		}
	}
	return contextColumn{}, false
}

func latencyColumn(m metric.Metric) contextColumn {
	return contextColumn{[2]string{m.String(), "latency"}, max(len("latency"), layout.Width(m.String())), func(v *rank.Variant) string {
		mean, defined := metric.Mean(m, v.Runs)
		if !defined {
			return "–"
		}
		return prose.Time(mean)
	}}
}

// contextColumns returns the main metrics other than the ranked one. For peaks, the load takes the place of one.
func contextColumns(by rank.By, peaks bool) []contextColumn {
	switch {
	case peaks && by.Default():
		return []contextColumn{clientsColumn, p99Column, starvedColumn}
	case peaks && by.Metric().CountsStarved():
		return []contextColumn{clientsColumn, throughputColumn, p99Column}
	case peaks:
		return []contextColumn{clientsColumn, throughputColumn, starvedColumn}
	case by.Default():
		return []contextColumn{abortColumn, p99Column, starvedColumn}
	case by.Metric().CountsStarved():
		return []contextColumn{slowestVictimColumn(by.Metric().Class), lateColumn, throughputColumn}
	case by == rank.ByAbortRate:
		return []contextColumn{throughputColumn, p99Column, starvedColumn}
	default:
		return []contextColumn{throughputColumn, abortColumn, starvedColumn}
	}
}

// showsMissed reports whether the missed share takes the place of the starved share, which a deadline usually hides.
func showsMissed(c *rank.Comparison) bool {
	return result.HasDeadlines(c.Results...) && c.By != rank.ByMissed && !c.By.Metric().CountsStarved()
}

// showsFailed reports whether some requests failed, and no other column counts them.
func showsFailed(c *rank.Comparison) bool {
	return c.By.Metric().Name != metric.Failed && slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		return r.Errors > 0 || r.GivenUp+r.TurnedAway > 0 && !result.HasDeadlines(r)
	})
}

// remarkColumn is the last column, which says what holds a variant back.
type remarkColumn struct {
	heads [2]string
	cell  func(*rank.Variant, layout.Styler) string
	// required says that the column is never omitted. The table wraps long names instead.
	required bool
}

var overheadColumn = remarkColumn{[2]string{"main overhead", "(% of latency)"}, ranktext.OverheadCell, false}

// columns holds the widths of the columns of a bar chart. The bar and overhead columns are omitted if their
// width is 0.
type columns struct {
	name, value, half, ratio, bar, overhead int
	maxValue                                float64 // value of the longest bar
	by                                      rank.By
	context                                 []contextColumn
	remark                                  remarkColumn
	style                                   layout.Styler
	compact                                 bool          // there is no bar, and the least padding
	vsFirst                                 bool          // see bodyWriter
	base                                    *rank.Variant // the variant of bodyWriter.base, if any
}

const (
	ciHead      = "95% CI"
	minBarWidth = 4
)

// columns chooses widths that fit all variants. If space is short, it omits the bars and the padding first, and then
// the overhead.
func (w *bodyWriter) columns() *columns {
	cols := &columns{half: len(ciHead), vsFirst: w.vsFirst, style: w.Style, by: w.By, context: contextColumns(w.By, listsPeaks(w.Comparison)), remark: overheadColumn}
	for _, v := range w.Rows() {
		if v.ID == w.base {
			cols.base = &v
		}
	}
	cols.ratio = layout.Width(cols.ratioHead())
	if showsMissed(w.Comparison) {
		cols.context[len(cols.context)-1] = missedColumn
	}
	if showsFailed(w.Comparison) {
		cols.context = append(cols.context, failedColumn)
	}
	if showsShutOut(w.Comparison) {
		cols.context = append(cols.context, shutOutColumn)
	}
	if w.By == rank.ByStarved && slices.ContainsFunc(w.Results, (*result.Result).HasClasses) {
		cols.remark = worstClassColumn
	}
	if listsPeaks(w.Comparison) {
		cols.remark = limitColumn
		if bounded, ok := boundedLatencyColumn(w.Results[0].Settings().SubjectTo); ok && w.By.Default() {
			cols.context[1] = bounded
		}
	}
	for _, conf := range w.Configurations {
		standing := conf.Standing()
		for i := range conf.Variants {
			v := &conf.Variants[i]
			cols.name, cols.value = max(cols.name, layout.Width(v.Name)), max(cols.value, layout.Width(ranktext.ValueText(v)))
			cols.half = max(cols.half, layout.Width(halfCell(v)))
			cols.ratio = max(cols.ratio, layout.Width(cols.relativeCell(v, standing)))
			if cell := cols.remark.cell(v, w.Style); cell != "" && !w.Faulted() {
				cols.overhead = max(cols.overhead, len(cols.remark.heads[1]), layout.Width(cell))
			}
		}
	}
	cols.value = max(cols.value, layout.Width(w.By.Metric().String())-cols.name)
	cols.fit(w.Width)
	return cols
}

// scaleTo sets the scale of the next bars. Each configuration has its own, or an easy one would shrink the others to nothing.
func (w *columns) scaleTo(variants []rank.Variant) {
	w.maxValue = 0
	for _, v := range variants {
		w.maxValue = max(w.maxValue, v.Value.Mean)
	}
}

// fit shrinks the columns to the width of the screen, and gives the bar what is left.
func (w *columns) fit(width int) {
	spare := func() int {
		last := strings.Repeat("x", w.overhead)
		return width - layout.Width(strings.TrimRight(w.row("", "", "", "", headLine(1), last), " "))
	}
	w.compact = true
	if spare() < 0 && !w.remark.required {
		w.overhead = 0
	}
	w.name += min(0, spare()) // longer names get a line of their own
	w.compact = false
	switch room := spare(); {
	case room < 0:
		w.compact = true
	case room >= minBarWidth:
		w.bar = min(room, width/5)
	}
}

// headLine selects a line of the heading of a context column.
func headLine(line int) func(contextColumn) string {
	return func(c contextColumn) string { return c.heads[line] }
}

func (w *columns) ratioHead() string {
	if w.base != nil {
		return "vs " + w.base.PlainName
	}
	if w.vsFirst {
		return "vs first"
	}
	return "vs best"
}

func (w *columns) heads() string {
	overhead, unit := "", ""
	if w.overhead > 0 {
		overhead, unit = w.remark.heads[0], w.remark.heads[1]
	}
	return endLine(w.row("", "", "", "", headLine(0), overhead)) + endLine(w.row(w.by.Metric().String(), ciHead, w.ratioHead(), "", headLine(1), unit))
}

func endLine(line string) string { return strings.TrimRight(line, " ") + "\n" }

func (w *columns) row(nameAndRate, half, ratio, bar string, context func(contextColumn) string, overhead string) string {
	gap := "  "
	if w.compact {
		gap = " "
	}
	text := layout.PadLeft(nameAndRate, w.name+1+w.value) + gap + layout.PadLeft(half, w.half) + gap + layout.PadLeft(ratio, w.ratio) + " "
	if !w.compact {
		text += layout.Pad(bar, w.bar) + " "
	}
	for _, c := range w.context {
		text += layout.PadLeft(context(c), c.width) + gap
	}
	return text + overhead
}

// halfCell formats the half-width of a variant's confidence interval, relative to its value unless that is a share.
func halfCell(v *rank.Variant) string {
	switch m, t := v.By.Metric(), v.Value; {
	case t.Known() && m.Unit == metric.Share:
		return "±" + m.FormatDifference(max(t.Half, 0.001))
	case t.Known() && t.Mean > 0:
		return "±" + units.Share(max(t.Half/t.Mean, 0.001))
	default:
		return "–"
	}
}

// relativeCell formats a variant's value relative to the best one, or says why it has no such ratio.
func (w *columns) relativeCell(v *rank.Variant, s rank.Standing) string {
	if w.base != nil {
		return fullCell(s.Configuration, v.Name, w.base.ID)
	}
	top, mark, best := &s.Contenders()[0], ranktext.Disqualification(s, v), s.Best()
	// A value that is too low is no baseline for one that is not.
	alike := top.Ranked() && s.Outcome != rank.Unlike && s.Outcome != rank.Withheld && !v.Unlike(top) && (top.Bias() == 0 || v.Bias() != 0)
	if w.vsFirst && v.Valid() { // other conditions are meant to be other work
		top, mark, best, alike = &s.Variants[0], "", "", s.Variants[0].Valid()
	}
	switch {
	case mark != "":
		return w.style.Bad(mark)
	case v.TooShort():
		return w.style.Wait(finding.Mark(finding.TooShort))
	case v.Name == best:
		return w.style.Good("best")
	case alike && top.Value.Mean > 0 && v.Value.Mean >= 0:
		return prose.MarkUnsteady(v.Unsteady() || top.Unsteady(), units.Digits(v.Value.Mean/top.Value.Mean)+"×")
	default:
		return "–"
	}
}

// line returns the line of one variant of a standing.
func (w *columns) line(name string, v *rank.Variant, s rank.Standing) string {
	overhead := ""
	if w.overhead > 0 {
		overhead = w.remark.cell(v, w.style)
	}
	bar := w.style.Good(blocks(max(v.Value.Mean, 0) / max(w.maxValue, 1e-9) * float64(w.bar)))
	context := func(c contextColumn) string { return c.cell(v) }
	above := ""
	if layout.Width(name) > w.name {
		above, name = name+"\n", ""
	}
	return above + endLine(w.row(layout.Pad(name, w.name+1)+layout.PadLeft(ranktext.ValueText(v), w.value), halfCell(v), w.relativeCell(v, s), bar, context, overhead))
}

// blocks draws a bar of the given length, with a resolution of an eighth of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}
