// Package overview prepares a comparison for charts. An [Overview] has its values by configuration, and a [Ranking]
// selects the metric and the layout.
package overview

import (
	"bytes"
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// Overview is a comparison prepared for charts: the values by configuration, and the footnotes that all charts need.
type Overview struct {
	Heads   []string // the names of the swept settings, whose values distinguish the Scenes
	Scenes  []Scene
	Ranking Ranking
	// OwnSettings has a line for each protocol that ran with protocol-specific settings which its Entry.Label does
	// not show.
	OwnSettings []string
	// Bounds names the protocols whose performance is bounded from above by the run without isolation. It is "" if
	// the bound applies to all protocols, or if there is no such run.
	Bounds string
	// View has the dimensions of the Scenes, which correspond to its configurations, and the x-axis of the charts.
	View *rank.View
}

// Scene is a configuration: one combination of the values of the swept settings, with the protocols
// that ran under it.
type Scene struct {
	Title   string   // names the values in a form that is stable between releases: "zipfian 0.8 keys"
	Label   string   // Title for display: "zipfian keys (theta 0.8)"
	Values  []string // one for each setting in Overview.Heads
	Entries []Entry  // named rows in order; then serializable protocols and weaker ones, each best first
}

// Entry holds the results of one protocol in one configuration, over all seeds.
type Entry struct {
	Name         string // the protocol, with its parameters if they vary
	Label        string // Name for display, such as "calvin (stored procedures)"
	Serializable bool   // it guarantees serializability or more
	Runs         []*result.Result
	Unsteady     bool // the runs are not in steady state

	Throughput, AbortRatio, P99NS, Starved result.Interval
	Classes                                []ClassEntry // by transaction class, if there are several

	// Value is the value of the metric by which protocols are ranked. It is not valid if Undefined is set, which
	// means that the metric is undefined in at least one run.
	Value     result.Interval
	Undefined bool
}

// ClassEntry has the metrics of one transaction class.
type ClassEntry struct {
	Name           string
	Committed      uint64
	P99NS, Starved result.Interval
}

// Class returns the metrics of the named class, or nil.
func (e *Entry) Class(name string) *ClassEntry {
	for i := range e.Classes {
		if e.Classes[i].Name == name {
			return &e.Classes[i]
		}
	}
	return nil
}

// New compares one or more results, and ranks them by throughput.
func New(results []*result.Result) *Overview { return Ranking{}.NewOverview(results) }

// NewOverview compares one or more results, and ranks the protocols by the metric of this ranking.
func (by Ranking) NewOverview(results []*result.Result) *Overview {
	c := rank.Compare(by.by, results)
	v := &rank.View{Comparison: c}
	v.Axis, _ = dimension.Longest(c.Points(), dimension.Dimension{})
	return by.overview(v)
}

// ChartOverview is like NewOverview, but arranges the scenes as the charts of the command do. The values of a protocol's
// parameter may then be scenes instead of entries.
func (by Ranking) ChartOverview(results []*result.Result) *Overview {
	o := by.overview(by.view(results))
	for i := range o.Scenes {
		o.Scenes[i].Entries = besidePredictions(o.Scenes[i].Entries)
	}
	return o
}

func (by Ranking) overview(c *rank.View) *Overview {
	judged := c.Comparison
	if measured, _ := runset.Paired(c.Results); measured != nil { // A protocol does not compete with a prediction.
		judged = rank.Compare(c.By, measured)
	}
	o := &Overview{
		Heads: c.Heads, Ranking: Ranking{c.By, by.layout}, View: c,
		OwnSettings: ranktext.OwnSettingLines(judged), Bounds: ranktext.BoundsFootnote(&judged.Bounds),
	}
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		scene := Scene{Title: ranktext.StableTitle(conf.Stored), Label: ranktext.Title(conf)}
		for _, v := range conf.Stored {
			scene.Values = append(scene.Values, v.Text)
		}
		for _, v := range rank.InRowOrder(conf.InRankOrder()) {
			scene.Entries = append(scene.Entries, entryOf(&v))
		}
		o.Scenes = append(o.Scenes, scene)
	}
	return o
}

// besidePredictions takes each prediction out of the order of ranks, puts it after its measurement, and labels it.
func besidePredictions(entries []Entry) (arranged []Entry) {
	predicts := func(e, measured Entry) bool {
		return e.Runs[0].Measured == nil && measured.Runs[0].Measured != nil &&
			slices.ContainsFunc(e.Runs, func(r *result.Result) bool { return bytes.Equal(r.Spec, measured.Runs[0].Spec) })
	}
	if !slices.ContainsFunc(entries, func(e Entry) bool { return e.Runs[0].Measured != nil }) {
		return entries
	}
	for _, e := range entries {
		if slices.ContainsFunc(entries, func(measured Entry) bool { return predicts(e, measured) }) {
			continue
		}
		arranged = append(arranged, e)
		for _, other := range entries {
			if predicts(other, e) {
				other.Label += " predicted"
				arranged = append(arranged, other)
			}
		}
	}
	return arranged
}

func entryOf(v *rank.Variant) Entry {
	e := Entry{
		Name: v.ID, Label: v.Name, Serializable: v.Serializable(), Runs: v.Runs, Unsteady: v.Unsteady(), Throughput: v.Throughput(),
		Value: v.Value, Undefined: v.Undefined,
		AbortRatio: v.OverSeeds(&result.AbortRateMetric, metric.All), P99NS: v.OverSeeds(&result.P99Metric, metric.All), Starved: v.OverSeeds(&result.StarvedMetric, metric.All),
	}
	for _, k := range v.Classes() {
		e.Classes = append(e.Classes, ClassEntry(k))
	}
	return e
}

// ProtocolMetrics returns the registered abort reasons and the counters that occur in the entry's
// runs, except for diagnostic counters.
func (e *Entry) ProtocolMetrics() (set metric.Set) {
	for _, d := range result.ProtocolMetrics(e.Runs) {
		set = append(set, d.Metric)
	}
	return set
}
