package upgrade

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/names"
	"interleave/internal/base/semver"
	"interleave/internal/base/shell"
	"interleave/reports/result"
)

// A change is one way in which the results of a release differ from those of the release before it. It has one of
// convert, added, redefined, correctedValues, correctedIntervals and correctedFields.
type change struct {
	release string // the major and minor version that made the change

	// convert derives the current form from the earlier one. r is a shallow copy, so convert must clone a slice
	// before it changes an element.
	convert func(r *result.Result)

	// added copies a new field from repeated, if stored lacks it. It applies to a result of any version, because
	// a build between two releases may lack the field as well.
	added func(stored, repeated *result.Result)

	// redefined copies from repeated the fields whose meaning changed. It reports whether stored had any of them.
	redefined func(stored, repeated *result.Result) bool
	// measurements names the redefined fields for the user. It is "" if they are not worth a mention.
	measurements string

	// correctedValues are the metrics that are now derived differently from the same stored fields.
	correctedValues []string
	// correctedIntervals are the metrics whose confidence interval over seeds is now computed differently.
	correctedIntervals []string
	// ofDifferences says that the correction is to the paired differences of these metrics, and not to their means.
	ofDifferences bool

	// correctedFields are the fields in the report of a search that are now derived differently from the same runs. Each
	// is a path without list indexes, in which * matches any text. The path of a list or an object only allows it to be
	// absent or to have another length; a final * also allows its contents to differ.
	correctedFields []string
	search          string // the name of that report; see SameReport
}

// changes is in ascending order of release. A new field of a result needs a row like that of Costs.
var changes = []change{
	{release: "0.2", convert: func(r *result.Result) { r.Version = "0.1.0" }},

	{release: "0.3", added: field(func(r *result.Result) *[]result.AccessPath { return &r.AccessPaths })},
	{release: "0.3", redefined: copyStarvation, measurements: "starvation, confidence intervals and notes"},

	{release: "0.4", added: field(func(r *result.Result) **result.Zones { return &r.Zones })},
	{release: "0.4", redefined: copyAvailability, measurements: "outages and recovery times"},

	{release: "0.5", convert: renameFlags("cures", "holds", "machines")},
	{release: "0.5", convert: classifyStations},
	{release: "0.5", added: field(func(r *result.Result) **result.Execution { return &r.Execution })},
	{release: "0.5", added: field(func(r *result.Result) *[]result.CostBound { return &r.Costs })},
	{release: "0.5", added: copyPlacement},
	{release: "0.5", added: copyCheckOutcomes},
	{release: "0.5", redefined: copyUnfinishedStarved},
	{release: "0.5", correctedIntervals: []string{"starved", "starved_by_attempts"}},

	{release: "0.6", added: copyStages}, // before any row that pairs the stations by position
	{release: "0.6", added: copyCPUUse},

	{release: "0.7", added: copyScanBound},
	{release: "0.7", redefined: copyRaisedThresholds, measurements: "the starvation thresholds"}, // before any row that copies them
	{release: "0.7", redefined: copyBreakdown, measurements: "the components of latency"},
	{release: "0.7", added: copyHistograms},
	{release: "0.7", added: copyRecoveries},
	nearestRank,
	{release: "0.7", convert: runset.MarkCensored},
	{release: "0.7", redefined: copyQueuedClasses, measurements: "the classes of queued arrivals"},

	{release: "0.8", redefined: copyOwnLog},
	{release: "0.8", redefined: copyLogLimit},
	{release: "0.8", correctedIntervals: []string{"starved", "starved_by_attempts"}, ofDifferences: true},
	{release: "0.8", search: "sensitivity", correctedFields: []string{
		"*.low", "*.high", "*.p_value", "*.threshold.*", "*.status", "*.reason", "*.undecided_at*",
	}},
	{release: "0.8", search: "calibration", correctedFields: []string{
		"rows.predicted_half_width*", "costs.low", "costs.high", "costs.status", "costs.uncertain", "uncertain.*",
	}},
	{release: "0.8", search: "tuning", correctedFields: []string{"*.half_width", "*.significant", "best.status", "leads"}},

	{release: "0.9", added: copyLate},
	{release: "0.9", added: field(func(r *result.Result) *[]uint64 { return &r.OverTime.Arrivals })},
	{release: "0.9", added: field(func(r *result.Result) *[]uint64 { return &r.OverTime.Backlog })},
	{release: "0.9", redefined: copyRecovery, measurements: "the times to recover and the causes of losses"},
	{release: "0.9", search: "tuning", correctedFields: []string{"caveats*"}},
	{release: "0.9", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},

	{release: "0.10", convert: deriveVerdict},
	{release: "0.10", redefined: copyRevisedRecovery, measurements: "the verdicts on recovery"},
	{release: "0.10", added: copyVerdict},
	{release: "0.10", redefined: copyLoweredThresholds, measurements: "the starvation thresholds"},
	{release: "0.10", search: "tuning", correctedFields: []string{"caveats*", "best.status", "best.reason"}},
	{release: "0.10", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},
	{release: "0.10", added: field(func(r *result.Result) *[]string { return &r.Resources.LatchedSteps })},
	{release: "0.10", added: field(func(r *result.Result) *int64 { return &r.Resources.LatchWaitNS })},
	{release: "0.10", added: copyFailed},
	{release: "0.10", redefined: deriveFlags, measurements: "the flags unstable and overloaded"}, // after all rows that change their evidence
	{release: "0.10", correctedValues: []string{"unsteady", "unstable", "overloaded"}},

	{release: "0.11", search: "tuning", correctedFields: []string{"caveats*"}},
	{release: "0.11", search: "sensitivity", correctedFields: []string{"questions.caveats*", "*.reason"}},
}

// RankedByMix reports whether r is from the release in which the mix of dedicated clients could keep a protocol from
// winning in the metric of one class. Its stored searches chose their runs by that rule, so its results keep it.
func RankedByMix(r *result.Result) bool { return strings.HasPrefix(r.Version, "0.8.") }

// UsedFormerPeakRule reports whether r is from a release whose search for the peak did not predict the capacity of a
// resource. Only that search gives the same loads again.
func UsedFormerPeakRule(r *result.Result) bool { return semver.Compare(r.Version, "0.10.0") < 0 }

// HasOwnHotSets reports whether each client of r would move its own hot set, as all did before version 0.11.
func HasOwnHotSets(r *result.Result) bool {
	return r.Setting("hot-set") == "per-client" || semver.Compare(r.Version, "0.11.0") < 0
}

// field returns change.added for the field that of selects. A result lacks the field if it has the zero value.
func field[T any](of func(*result.Result) *T) func(stored, repeated *result.Result) {
	return func(stored, repeated *result.Result) {
		if reflect.ValueOf(of(stored)).Elem().IsZero() {
			*of(stored) = *of(repeated)
		}
	}
}

// copyStarvation covers release 0.3, which based starvation on the response time instead of the number of attempts,
// added the automatic warm-up, and changed the confidence intervals and the test for steady state.
func copyStarvation(stored, repeated *result.Result) bool {
	stored.Starvation, stored.Overloaded = repeated.Starvation, repeated.Overloaded
	stored.Starved, stored.StarvedCount, stored.StarvedBy = repeated.Starved, repeated.StarvedCount, repeated.StarvedBy
	stored.WarmupNS, stored.Confidence = repeated.WarmupNS, repeated.Confidence
	stored.Unsteady, stored.Unstable = repeated.Unsteady, repeated.Unstable
	eachClass(stored, repeated, func(stored, repeated *result.Class) {
		stored.Starvation, stored.Starved, stored.StarvedAborts = repeated.Starvation, repeated.Starved, repeated.StarvedAborts
	})
	return true
}

// copyBreakdown covers release 0.7, which moved time that had counted as network time, or as that of the commit
// protocol, to the devices and locks that caused it. Most runs have no such time, and are compared in full.
func copyBreakdown(stored, repeated *result.Result) bool {
	if stored.Breakdown == repeated.Breakdown {
		return false
	}
	stored.Breakdown, stored.LockWaitNS = repeated.Breakdown, repeated.LockWaitNS
	// The cause of starvation is the largest component of a request's delay.
	stored.Starvation, stored.Starved = repeated.Starvation, repeated.Starved
	eachClass(stored, repeated, func(stored, repeated *result.Class) {
		stored.Breakdown, stored.Starvation = repeated.Breakdown, repeated.Starvation
	})
	return true
}

// copyRaisedThresholds covers release 0.7, which raised the starvation threshold for distant clients and for designs
// with fixed delays. Other runs are compared in full.
func copyRaisedThresholds(stored, repeated *result.Result) bool {
	raised := false
	eachStarvation(stored, repeated, func(stored, repeated *result.Starvation) {
		if old, now := stored.Threshold, repeated.Threshold; old != nil && now != nil {
			raised = raised || old.AfterNS < now.AfterNS || old.UncontendedNS < now.UncontendedNS
		}
	})
	return raised && copyStarvation(stored, repeated)
}

// copyQueuedClasses covers release 0.7. Before it, all arrivals that were still queued counted in the first class.
func copyQueuedClasses(stored, repeated *result.Result) bool {
	if len(stored.Classes) < 2 || len(repeated.Classes) < 2 || stored.Settings().Rate == 0 ||
		stored.Classes[0].Unfinished <= repeated.Classes[0].Unfinished {
		return false
	}
	eachClass(stored, repeated, func(stored, repeated *result.Class) { stored.Unfinished = repeated.Unfinished })
	return copyStarvation(stored, repeated)
}

func copyAvailability(stored, repeated *result.Result) bool {
	if stored.Availability == nil {
		return false
	}
	stored.Availability = repeated.Availability
	return true
}

// renameFlags returns change.convert for flags that got the new names in names.Aliases.
func renameFlags(flags ...string) func(*result.Result) {
	return func(r *result.Result) {
		for _, flag := range flags {
			r.Command = shell.ParseCommand(r.Command).Renamed(flag, names.Shown(flag)).String()
		}
	}
}

// classifyStations derives the kind of each station from its name, and marks the timestamp oracle as a service.
func classifyStations(r *result.Result) {
	r.Resources.Stations = slices.Clone(r.Resources.Stations)
	for i := range r.Resources.Stations {
		s := &r.Resources.Stations[i]
		s.Kind = s.Device()
		s.Service = s.Service || s.Kind == result.StationOracle
	}
}

func copyCPUUse(stored, repeated *result.Result) {
	for i := range min(len(stored.Resources.Stations), len(repeated.Resources.Stations)) {
		if s := &stored.Resources.Stations[i]; s.Use == nil {
			s.Use = repeated.Resources.Stations[i].Use
		}
	}
}

// copyScanBound inserts the cost check's bound on the CPU time of scans, at the position that it has in repeated.
func copyScanBound(stored, repeated *result.Result) {
	ofScans := func(b result.CostBound) bool { return b.Name == "CPU time for scans" }
	if i := slices.IndexFunc(repeated.Costs, ofScans); i >= 0 && i <= len(stored.Costs) && !slices.ContainsFunc(stored.Costs, ofScans) {
		stored.Costs = slices.Insert(slices.Clone(stored.Costs), i, repeated.Costs[i])
	}
}

func copyPlacement(stored, repeated *result.Result) {
	if stored.Zones != nil && repeated.Zones != nil && stored.Zones.Placement == nil {
		stored.Zones.Placement = repeated.Zones.Placement
	}
}

// copyStages inserts the stations of single-threaded stages, at the positions that they have in repeated.
func copyStages(stored, repeated *result.Result) {
	isStage := func(s result.Station) bool { return s.Kind == result.StationStage }
	if slices.ContainsFunc(stored.Resources.Stations, isStage) {
		return
	}
	stations := slices.Clone(stored.Resources.Stations)
	for i, s := range repeated.Resources.Stations {
		if isStage(s) && i <= len(stations) {
			stations = slices.Insert(stations, i, s)
		}
	}
	stored.Resources.Stations = stations
}

// copyCheckOutcomes copies the verdict of a failed check and the reason for a skipped one, which were only text.
func copyCheckOutcomes(stored, repeated *result.Result) {
	for i := range min(len(stored.Checks), len(repeated.Checks)) {
		if c := &stored.Checks[i]; c.Verdict == "" && c.Reason == "" {
			c.Verdict, c.Reason = repeated.Checks[i].Verdict, repeated.Checks[i].Reason
		}
	}
}

// copyUnfinishedStarved copies Starvation.Unfinished, which was always 0. It cannot be treated as an added field,
// because 0 is also a valid count.
func copyUnfinishedStarved(stored, repeated *result.Result) bool {
	eachStarvation(stored, repeated, func(stored, repeated *result.Starvation) { stored.Unfinished = repeated.Unfinished })
	return true
}

// eachStarvation calls f with the starvation of two results and of their corresponding classes, wherever both have it.
func eachStarvation(stored, repeated *result.Result, f func(stored, repeated *result.Starvation)) {
	visit := func(stored, repeated *result.Starvation) {
		if stored != nil && repeated != nil {
			f(stored, repeated)
		}
	}
	visit(stored.Starvation, repeated.Starvation)
	eachClass(stored, repeated, func(stored, repeated *result.Class) { visit(stored.Starvation, repeated.Starvation) })
}

// eachClass calls f with the corresponding transaction classes, client groups, zones and localities of two results.
func eachClass(stored, repeated *result.Result, f func(stored, repeated *result.Class)) {
	x, y := classesOf(stored), classesOf(repeated)
	for i := range min(len(x), len(y)) {
		f(x[i], y[i])
	}
}

func classesOf(r *result.Result) (classes []*result.Class) {
	for i := range r.Classes {
		classes = append(classes, &r.Classes[i])
	}
	for i := range r.ClientGroups {
		classes = append(classes, &r.ClientGroups[i].Class)
	}
	if r.Zones != nil {
		for i := range r.Zones.Clients {
			classes = append(classes, &r.Zones.Clients[i])
		}
		for i := range r.Zones.Locality {
			classes = append(classes, &r.Zones.Locality[i])
		}
	}
	return classes
}

// copyOwnLog covers release 0.8, in which asynchronous log writes became a default of some protocols. Before it, all
// protocols had them.
func copyOwnLog(stored, repeated *result.Result) bool {
	value := runset.Execution(repeated).Defaults["log-writes"]
	if value == "" || stored.Execution == nil {
		return false
	}
	defaults := map[string]string{"log-writes": value}
	maps.Copy(defaults, stored.Execution.Defaults)
	stored.Execution.Defaults = defaults
	return true
}

// copyLogLimit covers release 0.8, which recognizes a peak that full batches of the log limit.
func copyLogLimit(stored, repeated *result.Result) bool {
	if stored.Peak == nil || repeated.Peak == nil || repeated.Peak.Resource != "log-batch" {
		return false
	}
	stored.Peak.Limit, stored.Peak.Resource = repeated.Peak.Limit, repeated.Peak.Resource
	return true
}

// copyLate copies the fields that tell late requests from starved ones. An earlier run is repeated under its own rule, so
// its starved requests are still compared.
func copyLate(stored, repeated *result.Result) {
	if stored.Late != nil {
		return
	}
	stored.Late, stored.Confidence.Late = repeated.Late, repeated.Confidence.Late
	eachStarvation(stored, repeated, func(stored, repeated *result.Starvation) {
		stored.Rule, stored.SlowestNS = repeated.Rule, repeated.SlowestNS
		stored.Late, stored.LateUnfinished = repeated.Late, repeated.LateUnfinished
	})
}
