package charts

import (
	"math"
	"slices"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// measure is a metric that is charted, with its labels.
type measure struct {
	plot.Measure
	name, unit string // unit is "" for a duration
	column     string // its name in CSV columns
	text       func(float64) string
	class      string // the transaction class; "" for all requests
	ranked     bool   // it is the metric by which protocols are ranked
	// base returns the variant by whose value that of a variant is divided, or nil if it is missing. It is nil unless the
	// measure is a ratio.
	base func(*overview.Entry) *overview.Entry
}

// measureOf returns the measure with the labels of its metric.
func measureOf(of plot.Measure) measure {
	m := of.By.Metric()
	out := measure{
		Measure: of, name: m.Heading(), column: m.Name, text: m.FormatCell,
		unit: [...]string{metric.Rate: "txn/s", metric.Time: "", metric.Share: "%", metric.Number: "ratio", metric.Count: "count"}[m.Unit],
	}
	if m.Class != metric.All {
		out.column += "_" + m.Class
	}
	switch of {
	case plot.AbortRate:
		out.unit, out.text = "% of attempts", units.Share
	case plot.Starvation:
		out.name, out.text = "Starved requests", units.Share
	}
	return out
}

// measureFor is like measureOf, with the metric that stands in for the measure's own in these runs; see rank.By.For.
func measureFor(of plot.Measure, runs []*reports.Result) measure {
	of.By = of.By.For(runs)
	return measureOf(of)
}

var (
	// measures are the metrics that are charted for every comparison.
	measures = []measure{measureOf(plot.Throughput), measureOf(plot.AbortRate), measureOf(plot.Latency)}
	// starved is charted only if some request starved.
	starved = measureOf(plot.Starvation)
)

// in returns the measure for one transaction class.
func (m measure) in(class string) measure {
	m.Measure, m.class = m.In(class), class
	m.name += ", class " + class
	m.column += "_" + class
	return m
}

// relative returns the measure as a ratio to the base row of the layout, if there is one. A share stays as it is unless
// it is ranked, because that of the base is often 0.
func (s *Set) relative(m measure) measure {
	base := slices.IndexFunc(s.Protocols, func(p Protocol) bool { return p.Name == s.view.Base })
	if base < 0 || m.kind() == metric.Share && !m.ranked {
		return m
	}
	m.name += " relative to " + s.Protocols[base].label()
	m.unit, m.column, m.text = "×", m.column+"_relative", prose.Ratio
	m.base = func(v *overview.Entry) *overview.Entry { return s.confOf[v].named(s.view.Base) }
	return m
}

// kind returns the unit of the values.
func (m *measure) kind() metric.Unit {
	if m.base != nil {
		return metric.Number
	}
	return m.By.Metric().Unit
}

// latencies returns a measure for the p99 latency of each transaction class. The p99 latency over all requests
// says little about rare classes.
func (s *Set) latencies() []measure {
	p99 := measures[len(measures)-1]
	var out []measure
	for _, class := range s.classes {
		out = append(out, p99.in(class))
	}
	return out
}

// starvation returns the share of starved requests, by class if there are several. If the runs count them by different
// rules, it returns the late share instead.
func (s *Set) starvation() []measure {
	share := starved
	if runs := runsIn(s.confs...); runset.MixedRules(runs) {
		share = measureFor(plot.Starvation, runs)
	}
	var out []measure
	for _, class := range s.classes {
		out = append(out, share.in(class))
	}
	if out == nil {
		return []measure{share}
	}
	return out
}

// estimate is like of, with the ends of the interval.
func (m *measure) estimate(v *overview.Entry) (plot.Estimate, bool) {
	value, ok := m.of(v)
	if m.base != nil {
		return plot.Symmetric(value), ok
	}
	return m.Ends(value, v.Runs), ok
}

// of returns the variant's value. ok is false if it has none. For example, latency is undefined if nothing committed.
func (m *measure) of(v *overview.Entry) (value result.Interval, ok bool) {
	if m.base == nil {
		return m.Of(v.Runs)
	}
	if base := m.base(v); base != nil {
		return m.Ratio(v.Runs, base.Runs)
	}
	return value, false
}

// unsteady reports whether the variant's value rests on runs that are not in steady state.
func (m *measure) unsteady(v *overview.Entry) bool {
	return v.Unsteady || m.base != nil && m.base(v) != nil && m.base(v).Unsteady
}

// marksUnsteady reports whether the variant has a value to draw, and that value is unsteady.
func (m *measure) marksUnsteady(v *overview.Entry) bool {
	_, ok := m.of(v)
	return ok && m.unsteady(v)
}

// halfText formats the half-width of a confidence interval.
func (m *measure) halfText(half float64) string {
	if m.base != nil {
		return m.text(half)
	}
	return m.By.Metric().FormatDifference(half)
}

// value formats the mean.
func (m *measure) value(v *overview.Entry) string {
	value, ok := m.of(v)
	if !ok {
		return "–"
	}
	text := m.text(value.Mean)
	if m.unsteady(v) {
		text = prose.UnsteadyMark + text
	}
	return text
}

func (m *measure) title() string { return withUnit(m.name, m.unit) }

// axis labels a scale of the measure's values.
func (m *measure) axis(s *draw.Scale) axis {
	switch {
	case m.unit == "":
		return timeAxis(m.name, s)
	case m.kind() == metric.Share:
		return axis{s, m.name, m.unit, 0.01}
	default:
		return axis{s, m.name, m.unit, 1}
	}
}

// tooltip returns the tooltip of one point.
func (m *measure) tooltip(v *overview.Entry, under string) string {
	text := displayName(v)
	if under != "" {
		text += ", " + under
	}
	if isAtPeak(v) {
		text += ", " + prose.Counted(runset.Clients(v.Runs[0]), "client")
	}
	text += ": " + m.name + " " + m.value(v)
	if value, ok := m.of(v); ok && value.Known() {
		text += " ± " + m.halfText(value.Half)
	}
	if m.unsteady(v) {
		text += " (" + finding.Mark(finding.Unsteady) + ")"
	}
	return text
}

// intervals returns the footnote that explains the error bars, or "" if the chart has none.
func (m *measure) intervals(variants []*overview.Entry) string {
	least, most := math.MaxInt, 0
	samples := " seeds"
	for _, v := range variants {
		if runset.IsRepeated(v.Runs) {
			samples = " measurements"
		}
		if value, ok := m.of(v); ok && value.Half > 0 {
			least, most = min(least, len(v.Runs)), max(most, len(v.Runs))
		}
	}
	lines := "Error bars: 95% confidence intervals"
	if m.base != nil {
		lines = "Error bars: paired 95% confidence intervals"
	}
	switch {
	case most == 0:
		return ""
	case most == 1: // with one seed, the confidence intervals come from batch means
		return lines + " within one run"
	case least < most:
		return lines + " over " + itoa(least) + " to " + itoa(most) + samples
	default:
		return lines + " over " + itoa(most) + samples
	}
}

// extents returns the range of m over the panels with bars, and over those with lines. Panels of one kind have the same axis.
func (m *measure) extents(panels []panel, wanted dimension.Scale) (bars, lines *plot.Extent) {
	bars, lines = &plot.Extent{Wanted: wanted}, &plot.Extent{Wanted: wanted}
	for i := range panels {
		p, extent := &panels[i], bars
		if p.hasLines() {
			extent = lines
		}
		for _, v := range variantsIn(p.confs...) {
			if value, ok := m.estimate(v); ok {
				extent.Cover(value)
			}
		}
		for _, first := range variantsIn(p.confs[0]) {
			if last := p.confs[len(p.confs)-1].named(first.Name); last != nil && p.hasLines() {
				from, _ := m.of(first)
				to, _ := m.of(last)
				lines.AddGrowth(p.xs, from.Mean, to.Mean)
			}
		}
	}
	return bars, lines
}
