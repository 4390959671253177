package reports

import (
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/summary"
	"interleave/reports/result"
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
	a := rank.Compare(by.by, results)
	text := summary.Narrate(a, results)
	o := &Overview{
		Answer: text.Answer, Settings: text.Settings, Kept: a.Passed(), Passed: text.Passed, Failures: text.Failures,
		Notes: text.Notes, Starved: text.Starved, Heads: a.Swept, Ranking: by,
		OwnSettings: text.OwnSettings, Bounds: text.Bounds, Placements: text.Placements,
	}
	for i := range a.Configurations {
		s := &a.Configurations[i]
		scene := Scene{Title: ranktext.StableTitle(s), Values: s.Texts()}
		for _, c := range s.InRankOrder() {
			scene.Entries = append(scene.Entries, entryOf(&c))
		}
		o.Scenes = append(o.Scenes, scene)
	}
	return o
}

func entryOf(c *rank.Variant) Entry {
	e := Entry{
		Name: c.ID, Label: c.Name, Serializable: c.Serializable(), Runs: c.Runs, Unsteady: c.Unsteady(), Throughput: c.Throughput(),
		Value: c.Value, Undefined: c.Undefined,
		AbortRatio: c.OverSeeds(&result.AbortRateMetric, metric.All), P99NS: c.OverSeeds(&result.P99Metric, metric.All), Starved: c.OverSeeds(&result.StarvedMetric, metric.All),
	}
	for _, k := range c.Classes() {
		e.Classes = append(e.Classes, ClassEntry(k))
	}
	return e
}

// Committed returns the number of requests that committed, over all seeds.
func (e *Entry) Committed() uint64 { return runset.Committed(e.Runs) }

// Parts returns the mean latency of a committed request, by component.
func (e *Entry) Parts() (parts wire.Parts) { return runset.MeanBreakdown(e.Runs) }

// Aborted returns the share of finished attempts that were aborted for a reason.
func (e *Entry) Aborted(reason string) float64 { return runset.AbortShare(e.Runs, reason) }

// ProtocolMetrics returns the registered abort reasons and the counters that occur in the entry's
// runs, except for diagnostic counters.
func (e *Entry) ProtocolMetrics() (set metric.Set) {
	for _, d := range result.ProtocolMetrics(e.Runs) {
		set = append(set, d.Metric)
	}
	return set
}
