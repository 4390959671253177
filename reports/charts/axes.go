package charts

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports"
	"interleave/reports/draw"
)

// axis is a scale with its title and tick labels.
type axis struct {
	*draw.Scale
	name, unit string
	perUnit    float64 // tick values are divided by this; 0 means 1
}

// timeAxis labels a scale of nanoseconds in a unit that suits its range.
func timeAxis(name string, s *draw.Scale) axis {
	switch {
	case s.To < 1e6:
		return axis{s, name, "µs", 1e3}
	case s.To < 2e9, s.Logarithmic && s.To <= 1e10:
		return axis{s, name, "ms", 1e6}
	default:
		return axis{s, name, "s", 1e9}
	}
}

func (a axis) title() string {
	if a.Logarithmic {
		return withUnit(a.name, strings.TrimPrefix(a.unit+", log scale", ", "))
	}
	return withUnit(a.name, a.unit)
}

func withUnit(name, unit string) string {
	if unit == "" {
		return name
	}
	return name + " (" + unit + ")"
}

// label formats a tick. If any tick of the axis is abbreviated, all from 1,000 on are.
func (a axis) label(v float64) string {
	if v < 0 {
		return "−" + a.label(-v)
	}
	perUnit := cmp.Or(a.perUnit, 1)
	x := v / perUnit
	if x >= 1000 && x < abbreviateFrom && slices.ContainsFunc(a.Marks, func(mark float64) bool { return math.Abs(mark)/perUnit >= abbreviateFrom }) {
		return tickLabel(x/1e3) + " k"
	}
	return tickLabel(x)
}

// labelStep returns the smallest n such that a horizontal axis can label every n-th tick without overlap.
func (a axis) labelStep() int {
	for n := 1; ; n++ {
		free, fits := math.Inf(-1), true
		for i := 0; i < len(a.Marks); i += n {
			half, at := draw.TextWidth(a.label(a.Marks[i]))/2, a.At(a.Marks[i])
			fits = fits && at-half >= free
			free = at + half + 4
		}
		if fits || n >= len(a.Marks) {
			return n
		}
	}
}

// drawLabels writes the tick labels of a horizontal axis on the baseline y.
func (a axis) drawLabels(c *draw.Canvas, y float64) {
	for i, step := 0, a.labelStep(); i < len(a.Marks); i += step {
		text := a.label(a.Marks[i])
		c.Text("mark", min(a.At(a.Marks[i]), draw.Width-draw.TextWidth(text)/2), y, draw.Middle, text)
	}
}

// abbreviateFrom is the smallest value whose digits do not fit beside an axis.
const abbreviateFrom = 1e5

// tickLabel formats a tick value compactly: 2.5 M for 2,500,000.
func tickLabel(x float64) string {
	if x >= 1e6 {
		return tickLabel(x/1e6) + " M"
	}
	if x >= abbreviateFrom {
		return tickLabel(x/1e3) + " k"
	}
	if x >= 1000 {
		return reports.FormatRate(x)
	}
	return strconv.FormatFloat(math.Round(x*1e9)/1e9, 'f', -1, 64)
}

// settingTitles maps a setting to its axis title and unit. A setting that is not listed is titled by its name.
var settingTitles = map[string][2]string{
	"backoff":        {"Initial backoff"},
	"backoff-max":    {"Maximum backoff"},
	"bandwidth":      {"Link bandwidth", "bytes/s"},
	"buffer-hits":    {"Buffer hit ratio"},
	"clock-drift":    {"Clock drift", "ppm"},
	"cpu-check":      {"CPU time per conflict check"},
	"cpu-commit":     {"CPU time per commit"},
	"cpu-op":         {"CPU time per operation"},
	"cpu-message":    {"CPU time per message"},
	"cpu-apply":      {"CPU time per applied row"},
	"cpu-schedule":   {"Scheduler time per transaction"},
	"cpu-sequence":   {"Sequencer time per transaction"},
	"cpu-row":        {"CPU time per scanned row"},
	"local-latency":  {"Latency within a node"},
	"cpu-step":       {"CPU time per list entry"},
	"cpus":           {"CPUs per node"},
	"data-disks":     {"Data disks per node"},
	"disk-bandwidth": {"Log disk bandwidth", "bytes/s"},
	"foreign-home":   {"Foreign-home fraction"},
	"fsync":          {"fsync latency"},
	"insert":         {"Insert fraction"},
	"keys":           {"Database size", "keys"},
	"latch":          {"Latch hold time"},
	"loss":           {"Message loss probability"},
	"machines":       {"Nodes"},
	"mpl":            {"Multiprogramming level", "MPL"},
	"multi-home":     {"Multi-home fraction"},
	"network":        {"One-way network latency"},
	"op-think":       {"Think time per operation"},
	"ops":            {"Operations per transaction"},
	"page-io":        {"Page I/O time"},
	"per-client":     {"Requests per client"},
	"rate":           {"Arrival rate", "txn/s"},
	"read":           {"Read fraction"},
	"region-delay":   {"Added round-trip time between zones"},
	"replicas":       {"Replicas per shard"},
	"rmw":            {"Read-modify-write fraction"},
	"scale":          {"Scale factor"},
	"scan":           {"Scan fraction"},
	"theta":          {"Zipfian skew", "θ"},
	"think":          {"Think time"},
	"txn-shards":     {"Shards per transaction"},
	"update":         {"Update fraction"},
}

// xAxis returns the axis of the swept setting: the finest regular ticks that cover its values
// and whose labels fit.
func (p *panel) xAxis() axis {
	title, ok := settingTitles[p.axis]
	if !ok {
		title[0] = strings.ToUpper(p.axis[:1]) + strings.ReplaceAll(p.axis[1:], "-", " ")
	}
	duration, _ := time.ParseDuration(p.ticks[len(p.ticks)-1]) // 0 for a plain number
	var a axis
	for _, s := range p.xScales() {
		if a = (axis{Scale: s, name: title[0], unit: title[1]}); duration > 0 {
			a = timeAxis(title[0], s)
		}
		if a.labelStep() == 1 {
			break
		}
	}
	return a
}

// xScales returns candidate scales, finest first. They are logarithmic if the values span a wide
// range and would crowd at the low end of a linear axis.
func (p *panel) xScales() []*draw.Scale {
	const start, end = plotLeft + 10, plotRight
	from, median, to := p.xs[0], stats.Median(p.xs), p.xs[len(p.xs)-1]
	var scales []*draw.Scale
	if p.axis != "theta" && from > 0 && to >= 8*from && median-from < (to-from)/3 {
		if marks := logTicks(p.xs); marks != nil {
			scales = append(scales, &draw.Scale{From: from, To: to, Start: start, End: end, Marks: marks, Logarithmic: true})
		}
		return append(scales, draw.ByFactors(from, to, start, end))
	}
	steps := 8.0
	if p.axis != "theta" && !slices.ContainsFunc(p.xs, func(x float64) bool { return x != math.Trunc(x) }) {
		steps = max(1, min(steps, to-from)) // no fractional ticks for a count
	}
	for ; steps >= 1; steps-- {
		scales = append(scales, draw.Covering(from, to, steps, start, end))
	}
	return scales
}

// logTicks returns ticks for a logarithmic axis such that every value of xs falls on a tick. The ticks are xs
// itself if it is a geometric sequence, and otherwise successive doublings of xs[0]. It returns nil if the
// doublings miss a value. REQUIRES: xs is ascending and positive.
func logTicks(xs []float64) []float64 {
	if geometric(xs) {
		return xs
	}
	ticks := []float64{xs[0]}
	for _, x := range xs {
		for ticks[len(ticks)-1] < x {
			ticks = append(ticks, 2*ticks[len(ticks)-1])
		}
		if ticks[len(ticks)-1] != x {
			return nil
		}
	}
	return ticks
}

// geometric reports whether consecutive values have a constant ratio.
func geometric(xs []float64) bool {
	for i := 2; i < len(xs); i++ {
		if math.Abs(xs[i]/xs[i-1]-xs[1]/xs[0]) > 1e-9 {
			return false
		}
	}
	return true
}
