// Package metric names the metrics of a run and parses expressions over them. It is the one syntax
// of --metric, --require, --until, tuning objectives and constraints, and exercise goals.
//
//	metric      = [CLASS "."] NAME                    p99, long.starved
//	comparison  = metric ("<" | "<=" | ">" | ">=" | "=") value
//	conjunction = comparison {("," | "and" | "&&") comparison}
//
// A value has the metric's unit: 50ms, 900, 1.5k/s. A percentage means:
//
//	abort_ratio < 10%           on a share, always the absolute value 0.1
//	abort_ratio < 110% of best  on any metric, relative to a best value (Constraint only)
//	throughput >= 90%           on a rate, time or count, short for "90% of best"
//
// Parsing does not know the workload. Callers check class names with CheckClass.
package metric

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/input"
	"interleave/internal/names"
	"interleave/internal/units"
)

// All is the class of all requests of a run.
const All = "all"

// Direction says which values of a metric are better. It is the sign of an improvement.
type Direction int

// The directions.
const (
	Lower   Direction = -1
	Neither Direction = 0 // describes the run, as window_ns does
	Higher  Direction = 1
)

// Unit is the dimension of a metric.
type Unit int

// The units.
const (
	Rate   Unit = iota // per second
	Time               // nanoseconds
	Share              // a fraction of 1
	Number             // a mean or quotient that may exceed 1
	Count
)

// Metric is a metric of all requests or of one class. It is comparable.
type Metric struct {
	Class  string // All, or a transaction class
	Name   string // as in CSV: latency_p99_ns
	Unit   Unit
	Better Direction
	Total  bool // a sum over the window, so it grows with the length of the run
	Faults bool // defined only in runs with faults

	short, title string
	perClass     bool
}

// Run is the source of values. *reports.Result implements it.
type Run interface {
	Measure(class, name string) (value float64, defined bool)
}

// Throughput returns the default metric.
func Throughput() Metric { return table[0] }

// List returns every metric of class All.
func List() []Metric { return slices.Clone(table) }

// Parse reads NAME or CLASS.NAME. NAME is a CSV name, with or without _ns, or a short name such as
// p99. Its case is ignored, and spaces and hyphens stand for underscores.
func Parse(text string) (Metric, error) {
	text = strings.TrimSpace(input.Unquote(text))
	if m, ok := find(text); ok {
		return m, nil
	}
	// Both a class (transfer.sql) and a name (p99.9) may contain dots.
	for i, c := range text {
		if c != '.' || i == 0 {
			continue
		}
		m, ok := find(text[i+1:])
		if !ok {
			continue
		}
		if m.Class = strings.TrimSpace(text[:i]); m.Class != All && !m.perClass {
			return Metric{}, fmt.Errorf("metric %q is not measured per class: want %s without a class, or one of %s",
				text, m.short, strings.Join(choices(true), ", "))
		}
		return m, nil
	}
	return Metric{}, unknown(text)
}

func normalize(name string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(name), "-", " ")), "_")
}

func find(name string) (Metric, bool) {
	name = strings.Replace(normalize(name), "latency.p", "latency_p", 1) // as in JSON
	if long, ok := aliases[name]; ok {
		name = long
	}
	for _, m := range table {
		if name == m.short || name == m.Name || name+"_ns" == m.Name {
			return m, true
		}
	}
	return Metric{}, false
}

func unknown(text string) error {
	var known []string
	for _, m := range table {
		known = append(known, m.short, m.Name)
	}
	hint := names.Nearest(normalize(text), known)
	if class, name, ok := strings.Cut(text, "."); ok && hint == "" {
		if hint = names.Nearest(normalize(name), known); hint != "" {
			hint = class + "." + hint
		}
	}
	if hint != "" {
		hint = fmt.Sprintf(" (did you mean %q?)", hint)
	}
	return fmt.Errorf("metric %q is unknown%s: want NAME or CLASS.NAME with one of %s; or, without a class, %s",
		text, hint, strings.Join(choices(true), ", "), strings.Join(choices(false), ", "))
}

// choices lists the short names of the metrics that are, or are not, measured per class.
func choices(perClass bool) []string {
	var list []string
	for _, m := range table {
		name := m.short
		if strings.HasPrefix(name, "breakdown_") {
			name = "breakdown_PART"
		} else if strings.HasPrefix(name, "aborts_") && m.Total {
			name = "aborts_REASON"
		}
		if m.perClass == perClass {
			list = append(list, name)
		}
	}
	return slices.Compact(list)
}

// CheckClass returns an error unless the metric's class is All or one of classes.
func (m Metric) CheckClass(classes []string) error {
	if m.Class == All || slices.Contains(classes, m.Class) {
		return nil
	}
	valid := append(slices.DeleteFunc(slices.Clone(classes), func(c string) bool { return c == All }), All)
	if len(valid) == 1 {
		return fmt.Errorf("class %q in %q is unknown: want %s, since the workload has no classes", m.Class, m.String(), m.short)
	}
	return fmt.Errorf("class %q in %q is unknown: want one of %s", m.Class, m.String(), input.Printable(strings.Join(valid, ", ")))
}

// String returns the shortest spelling that Parse reads back: long.p99.
func (m Metric) String() string {
	if m.Class == All {
		return m.short
	}
	return m.Class + "." + m.short
}

// Title returns the name for headings and axes: "p99 latency of long".
func (m Metric) Title() string {
	if m.Class == All {
		return m.title
	}
	return m.title + " of " + input.Printable(m.Class)
}

// NeedsBaseline reports whether the metric compares a run with the same run without faults.
func (m Metric) NeedsBaseline() bool { return m.Name == "throughput_lost" }

// Of returns the value in a run. It is undefined if the run lacks the metric or the class.
func (m Metric) Of(r Run) (value float64, defined bool) { return r.Measure(m.Class, m.Name) }

// Mean returns the mean over runs. It is undefined if any value is, because the mean of the others
// would be biased.
func Mean[R Run](m Metric, runs []R) (mean float64, defined bool) {
	sum := 0.0
	for _, r := range runs {
		v, ok := m.Of(r)
		if !ok {
			return 0, false
		}
		sum += v
	}
	return sum / float64(max(len(runs), 1)), len(runs) > 0
}

// Format writes a value or a difference with its unit: "51.0 ms", "12.5%", "1,200/s".
func (m Metric) Format(v float64) string {
	switch {
	case v < 0:
		return "−" + m.Format(-v)
	case m.Unit == Rate:
		return units.Rate(v) + "/s"
	case m.Unit == Time:
		return units.Time(int64(v))
	case m.Unit == Share:
		return units.Percent(v)
	case m.Unit == Count && v == math.Trunc(v):
		return units.Count(uint64(v))
	default:
		return units.Rate(v)
	}
}
