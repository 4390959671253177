package regress

import (
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Sample holds the runs of one configuration, one for each seed.
type Sample struct {
	Runs []*result.Result
	// AtLoad has the same runs at a load that all samples of a Match share. It equals Runs unless a search for peak
	// load chose another one. Every metric but throughput is taken from it.
	AtLoad []*result.Result
}

// Reference is an earlier sample, to which some metrics are held.
type Reference struct {
	Sample
	Metrics []string // by Metric.Name
	// Counterparts has the index of each run's counterpart in the new sample. It is nil if every new run has one.
	Counterparts []int
}

// counterparts returns the part of a new sample that is paired with r.
func (r *Reference) counterparts(new Sample) (paired Sample) {
	if r.Counterparts == nil {
		return new
	}
	for _, i := range r.Counterparts {
		paired.Runs = append(paired.Runs, new.Runs[i])
		paired.AtLoad = append(paired.AtLoad, new.AtLoad[i])
	}
	return paired
}

// Match is one configuration whose runs the caller has paired by index.
type Match struct {
	// Old is in chronological order. A metric is compared with the last reference that lists it, or else with the
	// first. Digests and settings are compared with the last.
	Old []Reference
	New Sample
	// Regressed lists the metrics in which an earlier comparison found a regression; see Change.Persists.
	Regressed []string
	// FewerSeeds says that New lacks seeds which that comparison may have had.
	FewerSeeds bool
	// ErrorShare is the part of the error rate that the tests may use, if seeds were added because an earlier test was
	// inconclusive. Otherwise it is 0.
	ErrorShare float64
}

// CompareMatched is like Compare, for one or more configurations that are already paired. All references together
// form one family of tests, so their number does not raise the rate of false positives.
func CompareMatched(matches []Match, tolerance Tolerance) *Report {
	var groups []runGroup
	var stored, all, new []*result.Result
	for _, m := range matches {
		latest := &m.Old[len(m.Old)-1]
		pairs := zip(latest.Runs, latest.counterparts(m.New).Runs)
		was, is := sides(pairs)
		stored = slices.Concat(stored, latest.Runs, m.New.Runs)
		all = slices.Concat(all, was, is)
		new = append(new, is...)
		groups = append(groups, runGroup{pairs: pairs})
	}
	rep := newReport(all[0], new[0], tolerance)
	for i, m := range matches {
		pairs := groups[i].pairs
		rep.Runs = append(rep.Runs, pairs[0].new)
		if failedSearch(pairs[0].new) { // every seed then has the result of the search's failed run
			rep.Findings = append(rep.Findings, newFinding(NewlyFailed, pairs[0].new))
			groups[i].pairs = nil
		} else if rep.count(pairs) {
			rep.addChanged(pairs, m.changes(tolerance), m.workChange())
		}
	}
	settings := result.SettingNames(all)
	rep.diffSettings(settings, runset.Distinguishing(settings, new), groups, sqlFilesOf(stored))
	rep.assess()
	return rep
}

func zip(old, new []*result.Result) []pair {
	old, new = prepare(old, new), prepare(new, old)
	pairs := make([]pair, len(new))
	for i := range pairs {
		pairs[i] = pair{old[i], new[i]}
	}
	return pairs
}

// workChange compares the work with that of every reference, or small shifts could add up from one gain to the next. It
// uses the shared load, because the share of requests that are given up depends on the load.
func (m *Match) workChange() (w workChange) {
	for _, ref := range m.Old {
		since := workChangeOf(zip(ref.AtLoad, ref.counterparts(m.New).AtLoad))
		if since.Kind != "" && (w.Kind == "" || w.repair) {
			w = since
		}
	}
	return w
}

// changes returns the change of each metric since its own reference, throughput first.
func (m *Match) changes(tolerance Tolerance) []Change {
	changes := m.Old[0].changesTo(m.New, tolerance)
	for _, ref := range m.Old[1:] {
		since := ref.changesTo(ref.counterparts(m.New), tolerance)
		for _, name := range ref.Metrics {
			named := func(c Change) bool { return c.Name == name }
			// A rare event has no change if it occurs on neither side.
			switch from, to := slices.IndexFunc(since, named), slices.IndexFunc(changes, named); {
			case from < 0:
				changes = slices.DeleteFunc(changes, named)
			case to < 0:
				changes = append(changes, since[from])
			default:
				changes[to] = since[from]
			}
		}
	}
	for i := range changes {
		changes[i].regressedBefore = slices.Contains(m.Regressed, changes[i].Name)
		changes[i].fewerSeeds = m.FewerSeeds
		changes[i].lookShare = m.ErrorShare
	}
	return changes
}

func (s Sample) changesTo(new Sample, tolerance Tolerance) []Change {
	changes := comparableChanges(zip(s.Runs, new.Runs), tolerance)
	if slices.Equal(s.Runs, s.AtLoad) && slices.Equal(new.Runs, new.AtLoad) {
		return changes
	}
	return append(changes[:1], comparableChanges(zip(s.AtLoad, new.AtLoad), tolerance)[1:]...)
}
