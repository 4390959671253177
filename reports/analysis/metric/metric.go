// Package metric describes metrics and parses expressions over them. Package result defines them
// (result.KnownMetrics). This is the one syntax of --metric, --require, --until, tuning objectives
// and constraints, and exercise goals.
//
//	metric      = [CLASS "."] NAME ["/commit"]        p99, long.starved, zone:tokyo.p99, phase:sale.p99, fsyncs/commit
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
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
)

// All is the class of all requests of a run.
const All = "all"

// Direction says which values of a metric are better. It is the sign of an improvement.
type Direction int

// The directions.
const (
	Lower   Direction = -1
	Neither Direction = 0 // the metric only describes the run, as window_ns does
	Higher  Direction = 1
)

// String returns "lower", "neither" or "higher".
func (d Direction) String() string { return [...]string{"lower", "neither", "higher"}[d+1] }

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

	OfRequests bool // a share of the requests, so its precision is limited by their number

	PerClass bool   // measured for each class as well
	Short    string // as users write it: p99
	Alias    string // an alternative name; ignored if another metric has that name
	Label    string // for headings: p99 latency
	Help     string // a definition, if Label is not enough
}

// Parts of metric names.
const (
	ReasonPrefix    = "aborts_"
	CounterPrefix   = "counter_"
	PerCommitSuffix = "/commit"
	Makespan        = "makespan_ns" // only a finite workload has it
	Goodput         = "goodput"     // without a deadline, it equals the throughput
	Missed          = "missed"      // only a run with deadlines has it
	CommitShare     = "share"       // a class's share of the commits, which only runs with home regions report
	ZonePrefix      = "zone:"       // "zone:tokyo" is the class of the requests from clients in zone tokyo
	PhasePrefix     = "phase:"      // "phase:sale" is the class of the requests that arrived in phase sale
)

// Named returns a metric of class All whose short name and label derive from its name in CSV.
func Named(name string) Metric {
	short := normalize(strings.TrimSuffix(name, "_ns"))
	return Metric{Class: All, Name: name, Short: short, Label: strings.ReplaceAll(short, "_", " ")}
}

// PerCommit returns a total divided by the commits of its class, and any other metric unchanged.
func (m Metric) PerCommit() Metric {
	if !m.Total {
		return m
	}
	m.Name, m.Short, m.Label, m.Total = m.Name+PerCommitSuffix, m.Short+PerCommitSuffix, m.Label+" per commit", false
	if m.Unit == Count {
		m.Unit = Number
	}
	if m.Help != "" {
		m.Help += ", per commit"
	}
	return m
}

// Run supplies the metric values of one run. *result.Result implements it.
type Run interface {
	// Measure returns the metric with the given name in CSV, for a class or for All.
	Measure(class, name string) (value float64, defined bool)
}

// CheckClass returns an error unless the metric's class is All or one of classes. In a run with home regions,
// these include the localities.
func (m Metric) CheckClass(classes []string) error {
	if m.Name == CommitShare && !slices.Contains(classes, zones.LocalityNames[zones.MultiHome]) ||
		slices.Contains(zones.LocalityNames, m.Class) && !slices.Contains(classes, m.Class) {
		return message.Errorf("%s is measured only with home regions: want %v, or the workload parameter multi-home or foreign-home", m, message.Setting("regions"))
	}
	if m.Class == All || slices.Contains(classes, m.Class) {
		return nil
	}
	// Only a transaction class may have another spelling, such as NewOrder for new-order.
	if c := input.Identifier(m.Class, classes); slices.Contains(classes, c) && c != All && !slices.Contains(zones.LocalityNames, c) {
		return nil
	}
	valid := append(slices.DeleteFunc(slices.Clone(classes), func(c string) bool { return c == All }), All)
	if len(valid) == 1 {
		return fmt.Errorf("class %q in %q is unknown: want %s, since the workload has no classes", m.Class, m.String(), m.Short)
	}
	return fmt.Errorf("class %q in %q is unknown: want one of %s", m.Class, m.String(), input.Printable(strings.Join(valid, ", ")))
}

// String returns the shortest spelling that Parse reads back: long.p99.
func (m Metric) String() string {
	if m.Class == All {
		return m.Short
	}
	return m.Class + "." + m.Short
}

// Title returns the name for headings and axes: "p99 latency of long".
func (m Metric) Title() string {
	if m.Class == All {
		return m.Label
	}
	if name, ok := strings.CutPrefix(m.Class, PhasePrefix); ok {
		return m.Label + " in phase " + input.Printable(name)
	}
	return m.Label + " of " + input.Printable(m.Class)
}

// Heading is Title with a capital letter, except in a name such as p99.
func (m Metric) Heading() string {
	title := m.Title()
	first, size := utf8.DecodeRuneInString(title)
	if size == 0 || strings.ContainsAny(title[:min(2, len(title))], "0123456789") {
		return title
	}
	return string(unicode.ToUpper(first)) + title[size:]
}

// NeedsZones reports whether the metric is measured only on a network of several zones.
func (m Metric) NeedsZones() bool {
	return strings.HasPrefix(m.Name, "cross_zone_") || strings.HasPrefix(m.Class, ZonePrefix)
}

// CheckZones returns an error unless the network has several zones and the zone that the metric names, if any,
// has clients. It replaces CheckClass for a metric for which NeedsZones is true. clientZones is empty on a
// network of one zone.
func (m Metric) CheckZones(clientZones []string) error {
	switch zone, named := strings.CutPrefix(m.Class, ZonePrefix); {
	case len(clientZones) == 0:
		return message.Errorf("%s is measured only on a network of several zones: want a %v such as five-regions", m, message.Setting("network"))
	case named && !slices.Contains(clientZones, zone):
		return fmt.Errorf("zone %q in %q has no clients: want one of %s", zone, m.String(),
			input.Printable(strings.Join(slices.Compact(slices.Sorted(slices.Values(clientZones))), ", ")))
	default:
		return nil
	}
}

// OfPhase reports whether the metric is that of one phase.
func (m Metric) OfPhase() bool { return strings.HasPrefix(m.Class, PhasePrefix) }

// CheckPhases replaces CheckClass for a metric of a phase. phases names those that are measured.
func (m Metric) CheckPhases(phases []string) error {
	const mostListed = 12
	switch name := strings.TrimPrefix(m.Class, PhasePrefix); {
	case len(phases) == 0:
		return message.Errorf("%s is measured only in a run with phases: want %v", m, message.Setting("phases"))
	case slices.Contains(phases, name):
		return nil
	case len(phases) > mostListed:
		phases = append(phases[:mostListed:mostListed], "…")
	}
	return fmt.Errorf("the phase of %q is unknown, or within the warm-up: want one of %s", m.String(), input.Printable(strings.Join(phases, ", ")))
}

// OfDeadlines reports whether the metric judges requests by their deadlines.
func (m Metric) OfDeadlines() bool { return m.Name == Goodput || m.Name == Missed }

// NeedsBaseline reports whether the metric compares a run with the same run without faults.
func (m Metric) NeedsBaseline() bool { return m.Name == "throughput_lost" }

// Of returns the value in a run. It is undefined if the run lacks the metric or the class.
func (m Metric) Of(r Run) (value float64, defined bool) { return r.Measure(m.Class, m.Name) }

// Mean returns the mean of m over runs. It is undefined if m is undefined in any run, because the mean of the
// remaining runs would be biased.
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

// Format formats a value with its unit: "51.0 ms", "12.5%", "1,200/s".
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
	case v > 0 && v < 1 && strings.HasSuffix(m.Name, PerCommitSuffix): // three significant digits
		return strconv.FormatFloat(v, 'f', 2-int(math.Floor(math.Log10(v))), 64)
	default:
		return units.Rate(v)
	}
}

// FormatDifference is like FormatCell, for a difference or the half-width of an interval. That of a share is in
// percentage points, because a percent sign there always means a relative amount.
func (m Metric) FormatDifference(d float64) string {
	if m.Unit == Share {
		return units.Signed(min(d, 0), units.Points(math.Abs(d)))
	}
	return m.FormatCell(d)
}

// FormatCell is like Format, but omits the "/s" of a rate. It is for tables and charts whose heading shows the
// unit.
func (m Metric) FormatCell(v float64) string {
	if m.Unit == Rate {
		m.Unit = Number
	}
	return m.Format(v)
}
