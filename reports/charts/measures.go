package charts

import (
	"cmp"
	"math"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/prose"
	"interleave/reports"
	"interleave/reports/draw"
)

// measure is a metric that is charted, with its labels.
type measure struct {
	name, unit  string // unit is "" for a duration
	file        string // its name in file names
	column      string // its name in CSV columns
	of          func(*reports.Entry) reports.Interval
	text        func(float64) string
	logarithmic bool   // a line chart may use a logarithmic axis
	share       bool   // its values do not exceed 1
	class       string // the transaction class; "" for all requests
	ranked      bool   // it is the metric by which protocols are ranked, Entry.Value
}

// measureOf returns the measure of a metric, with the given file name and values.
func measureOf(m metric.Metric, file string, of func(*reports.Entry) reports.Interval) measure {
	out := measure{
		name: m.Heading(), file: file, column: m.Name, of: of,
		unit:        [...]string{metric.Rate: "txn/s", metric.Time: "", metric.Share: "%", metric.Number: "ratio", metric.Count: "count"}[m.Unit],
		text:        m.FormatCell,
		logarithmic: strings.HasPrefix(m.Name, "latency_"), share: m.Unit == metric.Share,
	}
	if m.Class != metric.All {
		out.column += "_" + m.Class
	}
	return out
}

// measures are the metrics that are charted for every comparison. The measure starved is charted only if some
// request starved.
var measures, starved = func() ([]measure, measure) {
	known := reports.KnownMetrics()
	throughput := measureOf(known.MustParse("throughput"), "throughput", func(e *reports.Entry) reports.Interval { return e.Throughput })
	aborts := measureOf(known.MustParse("abort_ratio"), "aborts", func(e *reports.Entry) reports.Interval { return e.AbortRatio })
	p99 := measureOf(known.MustParse("p99"), "latency", func(e *reports.Entry) reports.Interval { return e.P99NS })
	starved := measureOf(known.MustParse("starved"), "starvation", func(e *reports.Entry) reports.Interval { return e.Starved })
	aborts.unit, aborts.text = "% of attempts", reports.FormatShare
	starved.name, starved.text = "Starved requests", reports.FormatShare
	return []measure{throughput, aborts, p99}, starved
}()

// in returns the measure for one transaction class.
func (m measure) in(class string, of func(*reports.ClassEntry) reports.Interval) measure {
	m.class = class
	m.name += ", class " + class
	m.column += "_" + class
	m.of = func(e *reports.Entry) reports.Interval {
		if k := e.Class(class); k != nil {
			return of(k)
		}
		return reports.Interval{}
	}
	return m
}

// latencies returns a measure for the p99 latency of each transaction class. The p99 latency over all requests
// says little about rare classes.
func (s *Set) latencies() []measure {
	p99 := measures[len(measures)-1]
	var out []measure
	for _, class := range s.classes {
		out = append(out, p99.in(class, func(k *reports.ClassEntry) reports.Interval { return k.P99NS }))
	}
	return out
}

// starvation returns the share of starved requests, by class if there are several.
func (s *Set) starvation() []measure {
	var out []measure
	for _, class := range s.classes {
		out = append(out, starved.in(class, func(k *reports.ClassEntry) reports.Interval { return k.Starved }))
	}
	if out == nil {
		return []measure{starved}
	}
	return out
}

// absent reports whether the entry has no value for the measure. For example, latency is undefined if nothing
// committed.
func (m *measure) absent(e *reports.Entry) bool {
	if m.ranked {
		return e.Undefined
	}
	if m.file == starved.file && runset.StarvedUndefined(cmp.Or(m.class, metric.All), e.Runs...) {
		return true
	}
	if m.class != "" {
		k := e.Class(m.class)
		return k == nil || m.logarithmic && k.Committed == 0
	}
	return m.logarithmic && e.Committed() == 0
}

// value formats the mean.
func (m *measure) value(e *reports.Entry) string {
	if m.absent(e) {
		return "–"
	}
	text := m.text(m.of(e).Mean)
	if e.Unsteady {
		text = reports.Doubt + text
	}
	return text
}

func (m *measure) title() string { return withUnit(m.name, m.unit) }

// axis labels a scale of the measure's values.
func (m *measure) axis(s *draw.Scale) axis {
	switch {
	case m.unit == "":
		return timeAxis(m.name, s)
	case m.share:
		return axis{s, m.name, m.unit, 0.01}
	default:
		return axis{s, m.name, m.unit, 1}
	}
}

// tooltip returns the tooltip of one point.
func (m *measure) tooltip(e *reports.Entry, under string) string {
	text := displayName(e)
	if under != "" {
		text += ", " + under
	}
	if isAtPeak(*e) {
		text += ", " + prose.Counted(runset.Clients(e.Runs[0]), "client")
	}
	text += ": " + m.name + " " + m.value(e)
	if v := m.of(e); v.Known() {
		text += " ± " + m.text(v.Half)
	}
	if e.Unsteady {
		text += " (" + unsteadyNote + ")"
	}
	return text
}

// intervals returns the footnote that explains the error bars, or "" if the chart has none.
func (m *measure) intervals(scenes []*reports.Scene) string {
	least, most := math.MaxInt, 0 // seeds
	for _, s := range scenes {
		for i := range s.Entries {
			if e := &s.Entries[i]; m.of(e).Half > 0 && !m.absent(e) {
				least, most = min(least, len(e.Runs)), max(most, len(e.Runs))
			}
		}
	}
	const lines = "Error bars: 95% confidence intervals"
	switch {
	case most == 0:
		return ""
	case most == 1: // with one seed, the confidence intervals come from batch means
		return lines + " within one run"
	case least < most:
		return lines + " over " + itoa(least) + " to " + itoa(most) + " seeds"
	default:
		return lines + " over " + itoa(most) + " seeds"
	}
}

// valueRange is the range of values that an axis must cover.
type valueRange struct {
	least, most float64 // the extremes, including confidence intervals
	negative    float64 // the lowest mean if it is negative (throughput lost can be); otherwise 0
	wide        bool    // the means differ so much that lines need a logarithmic axis
}

// valueRange returns the range of m over all line charts if lines is set, and otherwise over all bar charts.
// Charts of one kind use the same value axis.
func (m *measure) valueRange(panels []panel, lines bool) valueRange {
	out := valueRange{least: math.Inf(1)}
	lowest, highest := math.Inf(1), 0.0
	for i := range panels {
		if (panels[i].xs != nil) != lines {
			continue
		}
		for _, s := range panels[i].scenes {
			for j := range s.Entries {
				v := m.of(&s.Entries[j])
				half := max(v.Half, 0)
				highest, out.most = max(highest, v.Mean), max(out.most, v.Mean+half)
				out.negative = min(out.negative, v.Mean)
				if v.Mean > 0 {
					// A confidence interval may extend to 0, which a logarithmic axis cannot show, so its lower
					// end is cut off at a tenth of the mean.
					lowest, out.least = min(lowest, v.Mean), min(out.least, max(v.Mean-half, v.Mean/10))
				}
			}
		}
	}
	if m.share {
		out.most = min(out.most, 1)
	}
	out.wide = highest > 8*lowest
	return out
}
