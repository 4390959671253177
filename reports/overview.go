package reports

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/note"
	"interleave/txnproto/wire"
)

// Overview is a comparison for those who draw it: the figures by scene, and what is to be
// said in words.
type Overview struct {
	Answer   []string // the ranking and the main overheads: sentences with protocols in `backquotes`
	Settings string   // what all runs have in common
	Kept     bool     // every run was checked, and kept what it promises
	Passed   string   // if Kept: the checks, as a heading
	Failures string   // the runs that failed, in lines
	Notes    []string // what else a reader should know
	Starved  []string // who starved, and why; the first sentence is on the worst
	Heads    []string // the settings that tell scenes apart
	Scenes   []Scene
	Ranking  Ranking
	// OwnSettings has a line for each protocol with settings of its own that its Entry.Label does not name.
	OwnSettings []string
	// Bounds says what a protocol without isolation bounds, unless that is all others or there is none.
	Bounds string
	// Placements has a line for each placement of leaders, followers and services in several zones.
	Placements []string
}

// starvedShown is of how many runs Overview.Starved tells, the worst ones.
const starvedShown = 20

// Scene is the protocols under one combination of the settings that take several values.
type Scene struct {
	Title   string
	Values  []string // of the settings in Overview.Heads
	Entries []Entry  // those that promise serializable come first, each time the best first
}

// Entry is a protocol in a scene, over all seeds.
type Entry struct {
	Name         string // of the protocol, with its parameters where it runs with several
	Label        string // Name for display, such as "calvin (stored procedures)"
	Serializable bool   // it promises no less
	Runs         []*Result
	Unsteady     bool // the runs are too short, or too unsteady, to know the figures

	Throughput, AbortRatio, P99NS, Starved Interval
	Classes                                []ClassEntry // of transactions, where there are several

	// Value is the metric of the overview's ranking, unless that is Undefined in one of the runs.
	Value     Interval
	Undefined bool
}

// ClassEntry is what became of one class of transactions.
type ClassEntry struct {
	Name           string
	Committed      uint64
	P99NS, Starved Interval
}

// Class returns what became of a class, nil where there is none of that name.
func (e *Entry) Class(name string) *ClassEntry {
	for i := range e.Classes {
		if e.Classes[i].Name == name {
			return &e.Classes[i]
		}
	}
	return nil
}

// NewOverview compares results, of which there is at least one.
func NewOverview(results []*Result) *Overview { return Ranking{}.NewOverview(results) }

// NewOverview is the function NewOverview with this ranking.
func (by Ranking) NewOverview(results []*Result) *Overview {
	a := by.newAnswer(results)
	o := &Overview{
		Ranking:  by,
		Settings: strings.Join(strings.Fields(a.comparison.heading()), " "),
		Kept:     a.kept(), Passed: a.passed(), Failures: a.failures(), Notes: note.Texts(a.notes()), Heads: a.heads,
	}
	for _, s := range []string{a.seeds(), a.missing()} {
		if s != "" {
			o.Settings += " · " + s
		}
	}
	o.Bounds, o.Placements = a.bounds.footnote(), a.placements()
	for _, row := range a.ownSettingRows() {
		o.OwnSettings = append(o.OwnSettings, row[0]+": "+row[1])
	}
	for i := range a.scenes {
		s := &a.scenes[i]
		scene := Scene{Title: a.titleWithout(s, -1, keysID), Values: s.label}
		for _, c := range append(s.byRank(true), s.byRank(false)...) {
			scene.Entries = append(scene.Entries, c.entry())
		}
		o.Scenes = append(o.Scenes, scene)
	}
	// Outages distort the latency breakdown and leave a single run without an interval to rank by.
	ranked := a.applicable()
	crossovers := crossoverSentences(ranked.crossovers())
	if a.faulted() && by.Default() {
		o.Answer = append(a.faultSentences(), crossovers...)
	} else {
		o.Answer = slices.Concat(ranked.classStarvation(), ranked.ranking(), crossovers, ranked.rankingCaveats(), ranked.overheads())
	}
	o.Answer = slices.Concat(a.uncommitted(), o.Answer, a.upperBoundAnomalies(a.bounds.sentence()))
	if worst, class := a.worstStarvation(); worst != nil {
		o.Starved = append(o.Starved, "Starvation is worst with "+a.explainClass(worst, class))
		byShare := slices.SortedStableFunc(slices.Values(results), func(x, y *Result) int { return cmp.Compare(y.Starved, x.Starved) })
		byShare = slices.DeleteFunc(byShare, (*Result).Faulted)
		for _, r := range byShare[:min(starvedShown, len(byShare))] {
			o.Starved = append(o.Starved, a.explain(r)...)
		}
	}
	for _, texts := range [][]string{o.Answer, o.Notes, o.Starved} {
		for i := range texts {
			texts[i] = numberWithUnit.ReplaceAllString(texts[i], "$1"+noBreak+"$2")
		}
	}
	return o
}

func (c *contestant) entry() Entry {
	e := Entry{
		Name: c.id, Label: c.name, Serializable: c.serializable(), Runs: c.runs, Unsteady: c.unsteady(), Throughput: c.throughput(),
		Value: c.value, Undefined: c.undefined,
		AbortRatio: c.overSeeds(&abortRateMetric, wholeRun), P99NS: c.overSeeds(&p99Metric, wholeRun), Starved: c.overSeeds(&starvedMetric, wholeRun),
	}
	if len(c.runs[0].Classes) > 1 {
		for i := range c.runs[0].Classes {
			e.Classes = append(e.Classes, c.class(c.runs[0].Classes[i].Name))
		}
	}
	return e
}

// class is what became of the class of that name.
func (c *contestant) class(name string) ClassEntry {
	out := ClassEntry{Name: name, P99NS: c.overSeeds(&p99Metric, name), Starved: c.overSeeds(&starvedMetric, name)}
	for _, r := range c.runs {
		if k := r.class(name); k != nil {
			out.Committed += k.Committed
		}
	}
	return out
}

func (r *Result) class(name string) *Class {
	for i := range r.Classes {
		if r.Classes[i].Name == name {
			return &r.Classes[i]
		}
	}
	return nil
}

// Known reports whether there is an interval, and not the mean alone.
func (i Interval) Known() bool { return i.Half != stats.NoInterval }

// Committed is how many requests committed, over all seeds.
func (e *Entry) Committed() uint64 {
	n := uint64(0)
	for _, r := range e.Runs {
		n += r.Committed
	}
	return n
}

// Parts is the mean latency of a committed request, divided.
func (e *Entry) Parts() (parts wire.Parts) {
	n := time.Duration(max(1, e.Committed()))
	for _, r := range e.Runs {
		for p, d := range r.Breakdown {
			parts[p] += d / n
		}
	}
	return parts
}

// Aborted is the share of finished attempts that were aborted for a reason.
func (e *Entry) Aborted(reason string) float64 {
	var aborted, finished uint64
	for _, r := range e.Runs {
		aborted, finished = aborted+r.Aborts[reason], finished+r.FinishedAttempts()
	}
	return stats.Ratio(aborted, finished)
}

// ProtocolMetrics returns the registered abort reasons and the counters that occur in the entry's
// runs, except for diagnostic counters.
func (e *Entry) ProtocolMetrics() (set metric.Set) {
	for _, d := range protocolMetrics(e.Runs) {
		set = append(set, d.Metric)
	}
	return set
}

// FormatTime writes nanoseconds with three significant digits and their unit.
func FormatTime(ns float64) string { return formatTime(int64(ns)) }

// FormatRate writes a rate per second with three significant digits or more.
func FormatRate(x float64) string { return formatRate(x) }

// FormatShare writes a number between 0 and 1 in percent.
func FormatShare(x float64) string { return formatShare(x) }
