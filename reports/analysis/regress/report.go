package regress

import (
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
)

// Report is the outcome of comparing new results with old ones.
type Report struct {
	Same, Different int // the numbers of paired runs with equal digests, and with different digests
	Added           int // the number of runs that only the new results have
	// Among the pairs with equal event digests, ValuesDiffer counts those that wrote different values, and
	// ValuesUnknown those that lack a value digest on one side.
	ValuesDiffer, ValuesUnknown int

	Tolerance Tolerance
	Commits   [2]string // the source revisions of the old and the new program
	Versions  [2]string // their major and minor versions
	Settings  []SettingChange
	Naming    Naming

	Runs        []*result.Result       // one run of each configuration; a nil entry stands for the CPU time test
	Changed     []ChangedConfiguration // the configurations in which a digest differs
	Unchanged   [][]*result.Result     // the new runs of each of the other configurations
	Tests       int                    // the number of hypothesis tests in the family of the usual metrics
	NamedTests  int                    // that of the other metrics, which the user has named
	Power       []Power                // of the test of each changed configuration
	OtherCode   bool                   // the file of a protocol has changed
	OtherModel  bool                   // the versions differ, and their models may be why the runs do; see pair.showsOtherModel
	Unjudged    bool                   // a metric has changed, but cannot be tested with a single seed
	Independent bool                   // the sides of some configuration have no seed in common, so its tests are unpaired

	Findings    []Finding // the confirmed regressions and the new failures
	Unconfirmed []Finding // losses that are neither confirmed nor dismissed, and differences that another version may explain
	Missing     []Finding // the runs that only the old results have
	Withheld    []Finding // the other configurations whose new runs cannot show that nothing has regressed
	Speed       *Speed    // nil unless it was measured

	Unpaired []*result.Result // the old runs that CompareNearest has compared with no new run
}

// Worse reports whether a metric has regressed, the work differs, a guarantee is weaker, or a run has started to fail
// or is missing.
func (rep *Report) Worse() bool { return len(rep.Findings)+len(rep.Missing) > 0 }

// Regressions returns the number of configurations in which a metric has regressed.
func (rep *Report) Regressions() (n int) {
	for _, f := range rep.Findings {
		if f.Kind == Regressed {
			n++
		}
	}
	return n
}

// Inconclusive reports whether there is a loss that the results can neither confirm nor dismiss.
func (rep *Report) Inconclusive() bool { return len(rep.Unconfirmed) > 0 }

// Comparable reports whether both sides have the same minor version, and so the same cost model and defaults.
func (rep *Report) Comparable() bool { return rep.Versions[0] == rep.Versions[1] }

// FindingKind classifies a finding.
type FindingKind int

// The kinds.
const (
	Regressed       FindingKind = iota // metrics are significantly worse
	UnconfirmedLoss                    // a loss is in doubt, or may be due to the model of another version
	NewlyFailed                        // the run fails, and its counterpart did not
	MissingRun                         // old runs have no counterpart
	SlowerProgram                      // the new program takes more CPU time
	NoPeak                             // no load is sustained and meets the condition of a peak any more
	DifferentWork                      // the sides differ in which requests they commit
	BecameUnstable                     // the new side does not sustain a load that the old one did, or shuts clients out
	BiasedSide                         // metrics differ, but the side with the better values understates them
	Weakened                           // the new side guarantees less isolation or durability
	FewerCopies                        // the new side has fewer replicas
	NewAnomaly                         // the new side has a kind of anomaly that the old one lacks
	Untestable                         // a finding of the new runs invalidates their values
)

// Finding is one reason why a comparison does not pass.
type Finding struct {
	Kind      FindingKind
	Runs      []*result.Result // they differ only in their seeds; nil for SlowerProgram
	Changes   []*Change        // the metrics of a regression, confirmed or not
	Cause     *Cause           // nil unless Changes is set; empty if the loads differ
	Caveat    finding.Caveat   // set for DifferentWork, BecameUnstable and Weakened
	Copies    [2]int           // the old and the new number of replicas, for FewerCopies
	Anomalies []string         // their names, for NewAnomaly
	Reason    gate.Reason      // set for Untestable
	Compared  []*result.Result // with Changes, the new runs that show them, which are at the old load if a peak has moved
	Command   string           // the command that was timed, for SlowerProgram
}

// Weakens reports whether the finding is the loss of a guarantee.
func (f Finding) Weakens() bool {
	return f.Kind == Weakened || f.Kind == FewerCopies || f.Kind == NewAnomaly
}

func newFinding(kind FindingKind, runs ...*result.Result) Finding {
	return Finding{Kind: kind, Runs: runs}
}

// ChangedConfiguration is a configuration in which the run of at least one seed has changed.
type ChangedConfiguration struct {
	New     []*result.Result
	Changes []Change        // throughput first
	Load    *LoadChange     // nil unless a search chose a load, and the outcome has changed
	Caveats finding.Caveats // of both sides, without those that are findings
	pairs   []pair
	work    workChange
	biased  []*Change // the changes that a bias of one side may explain

	// These are set only if the configuration has no loss that keeps it from passing.
	Tolerated []*Change // the significant losses that do not exceed the tolerance
	Improved  []*Change // the significant gains that exceed it
}

// SharedLoad returns the number of clients at which the metrics other than throughput were compared, or "" if that is
// the load of New.
func (r *ChangedConfiguration) SharedLoad() string {
	if clients := runset.Clients(r.Changes[1].pairs[0].new); clients != runset.Clients(r.New[0]) {
		return clients
	}
	return ""
}

// where returns the changes for which keep is true, without those of groups that only repeat their total.
func (r *ChangedConfiguration) where(keep func(*Change) bool) (kept []*Change) {
	for i := range r.Changes {
		if keep(&r.Changes[i]) {
			kept = append(kept, &r.Changes[i])
		}
	}
	return withoutEchoes(kept)
}

// AddSpeed adds the comparison of the two programs' CPU times to the report. command repeats that measurement.
func (rep *Report) AddSpeed(s Speed, command string) {
	rep.Speed, rep.Runs = &s, append(rep.Runs, nil)
	if rep.Slower() {
		rep.Findings = append(rep.Findings, Finding{Kind: SlowerProgram, Command: command})
	}
}

// Slower reports whether the new program is slow enough to count as a regression. It is always false between
// different minor versions, because their runs may do different amounts of work.
func (rep *Report) Slower() bool { return rep.Speed != nil && rep.Speed.Slower() && rep.Comparable() }
