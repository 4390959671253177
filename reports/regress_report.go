package reports

// changeReport is the outcome of comparing new results with old ones.
type changeReport struct {
	same, different int // the numbers of runs whose digests are, and are not, those of their counterparts
	added           int // the number of runs that only the new results have
	// Of the runs with equal event digests, valuesDiffer wrote different values, and valuesUnknown lack
	// a value digest on one side.
	valuesDiffer, valuesUnknown int

	tolerance float64
	commits   [2]string // the source revisions of the old and the new program
	versions  [2]string // their major and minor versions
	settings  []settingChange
	naming    runNames

	runs     []*Result    // one run of each configuration; nil stands for the speed of the programs
	changed  []changedRun // the configurations in which a digest differs
	tests    int          // the number of hypothesis tests in the family
	unjudged bool         // a metric has changed, but a single seed gives no interval to test it

	findings []finding     // the confirmed regressions and the new failures
	doubts   []finding     // the large losses that are not confirmed
	missing  []finding     // the runs that only the old results have
	speed    *programSpeed // nil unless it was measured
}

// worse reports whether a metric has regressed, a run has started to fail, or a run is missing.
func (c *changeReport) worse() bool { return len(c.findings)+len(c.missing) > 0 }

// inconclusive reports whether there is a large loss that the results cannot confirm.
func (c *changeReport) inconclusive() bool { return len(c.doubts) > 0 }

// comparable reports whether both sides have the same minor version, and so the same cost model and defaults.
func (c *changeReport) comparable() bool { return c.versions[0] == c.versions[1] }

// findingKind classifies a finding.
type findingKind int

// The kinds.
const (
	regressed     findingKind = iota // metrics are significantly worse
	unconfirmed                      // metrics are much worse, but not significantly
	newlyFailed                      // the run fails, and its counterpart did not
	missingRun                       // old runs have no counterpart
	slowerProgram                    // the new program takes more CPU time
)

// finding is one reason why a comparison does not pass.
type finding struct {
	kind    findingKind
	runs    []*Result // they differ only in their seeds; nil for SlowerProgram
	figures []*figure // the metrics of a regression, confirmed or not
	cause   *cause    // likewise
	command string    // repeats the runs
}

func newFinding(kind findingKind, runs ...*Result) finding {
	return finding{kind: kind, runs: runs, command: commandFor(runs)}
}

// changedRun is a configuration in which the digest of at least one seed has changed.
type changedRun struct {
	old, new []*Result // paired by index
	figures  []figure  // throughput first
	possible []*figure // the unconfirmed losses, if the configuration has no finding
	loss     float64   // the smallest share of throughput whose loss is detected with 90% power
}

// where returns the figures for which keep is true.
func (r *changedRun) where(keep func(*figure) bool) (kept []*figure) {
	for i := range r.figures {
		if keep(&r.figures[i]) {
			kept = append(kept, &r.figures[i])
		}
	}
	return kept
}

// addSpeed adds the speed of the two programs, and the command that measures it again.
func (c *changeReport) addSpeed(s programSpeed, command string) {
	c.speed, c.runs = &s, append(c.runs, nil)
	if c.slower() {
		c.findings = append(c.findings, finding{kind: slowerProgram, command: command})
	}
}

// slower reports whether the speed of the new program is a regression. That of another version is
// not, because its runs may do more work.
func (c *changeReport) slower() bool { return c.speed != nil && c.speed.Slower() && c.comparable() }
