package changes

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/finding"
	"interleave/reports/render/label"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
)

var findingHeadings = map[regress.FindingKind]string{
	regress.Regressed: "REGRESSION", regress.UnconfirmedLoss: "INCONCLUSIVE", regress.NewlyFailed: "FAILED", regress.MissingRun: "MISSING", regress.SlowerProgram: "SLOWER",
	regress.NoPeak: "FAILED", regress.DifferentWork: "DIFFERENT WORK", regress.BecameUnstable: "FAILED", regress.BiasedSide: "INCONCLUSIVE",
	regress.Weakened: "WEAKER", regress.FewerCopies: "WEAKER", regress.NewAnomaly: "NEW ANOMALY", regress.Untestable: "INCONCLUSIVE",
}

// findingText is a finding in words.
type findingText struct {
	kind    regress.FindingKind
	run     string // the name of the run
	what    string // the description that follows the name
	sized   string // like what, but with the size of each change; "" if what already has the sizes
	why     string // lines that explain the finding
	command string
	changes []*regress.Change
}

func (f *findingText) heading() string { return findingHeadings[f.kind] }

// describeFindings puts findings into words.
func (v View) describeFindings(findings ...[]regress.Finding) (texts []findingText) {
	for _, f := range slices.Concat(findings...) {
		var run *result.Result
		if f.Runs != nil {
			run = f.Runs[0]
		}
		t := findingText{kind: f.Kind, run: runName(&v.Naming, run), command: v.Suggest.Program.Command(CommandOf(f)), changes: f.Changes}
		switch f.Kind {
		case regress.Regressed:
			t.what = ": " + listChanges(f.Changes, func(c *regress.Change) string { return c.Name })
			t.sized, t.why = ": "+listChanges(f.Changes, sizedChange), causeText(f.Cause)
			if f.Changes[0].Persists {
				t.why = strings.TrimSpace("An earlier night confirmed this loss, and it may still exceed the tolerance.\n" + t.why)
			}
		case regress.UnconfirmedLoss:
			t.what = ": " + listChanges(f.Changes, sizedChange)
			t.why = strings.TrimSpace(v.remedy(f.Changes) + "\n" + causeText(f.Cause))
		case regress.BiasedSide:
			t.changes = nil // their sizes mean nothing
			t.what = ": not comparable, because the better side understates its " + listChanges(f.Changes, func(c *regress.Change) string { return c.Name })
		case regress.NewlyFailed:
			t.what = ": " + label.Failure(run).String()
		case regress.NoPeak:
			t.what = ": " + lostPeakText(run)
		case regress.FewerCopies:
			t.what = ": a commit is stored on " + units.Plural(f.Copies[1], "replica") + " instead of " + units.Count(uint64(f.Copies[0]))
		case regress.NewAnomaly:
			t.what = ": " + strings.Join(f.Anomalies, ", ")
		case regress.Untestable:
			t.what = ": these runs cannot rule out a regression (" + string(f.Reason.Finding) + ")"
		case regress.DifferentWork, regress.BecameUnstable, regress.Weakened:
			t.what = ": " + strings.TrimSuffix(slices.Concat(v.writer().OfCaveats(finding.Caveats{f.Caveat}).Lines(finding.Warning))[0], ".")
		case regress.MissingRun:
			t.what = ofSeeds(f.Runs)
		case regress.SlowerProgram:
			t.what = ": " + Speed(v.Speed)
		}
		texts = append(texts, t)
	}
	return texts
}

// allMissing describes the runs that only the old results have. There are many if only part of a baseline was
// rerun, so two or more are combined into one line.
func (v View) allMissing() []findingText {
	const named = 3
	missing := v.describeFindings(v.Missing)
	if len(missing) < 2 {
		return missing
	}
	var items []string
	for _, f := range missing[:min(named, len(missing))] {
		items = append(items, f.run+f.what)
	}
	if more := len(missing) - named; more > 0 {
		items = append(items, "and "+units.Count(uint64(more))+" more")
	}
	return []findingText{{kind: regress.MissingRun, what: units.Count(uint64(len(missing))) + " configurations are only in the baseline: " + strings.Join(items, "; ")}}
}

// causeText returns a line for each symptom of a regression: added latency, more aborts and more attempts.
func causeText(c *regress.Cause) string {
	var lines, grown []string
	for _, p := range c.Parts {
		grown = append(grown, label.Part(p.Part)+" +"+units.Time(int64(p.More)))
	}
	if grown != nil {
		lines = append(lines, "Mean latency +"+units.Time(int64(c.Latency))+": "+strings.Join(grown, ", ")+".")
	}
	for _, a := range c.Aborts {
		lines = append(lines, "Abort rate ("+a.Reason+"): "+units.Share(a.Old)+" → "+units.Share(a.New)+".")
	}
	if c.NewAttempts != c.OldAttempts {
		lines = append(lines, "Attempts per request (p99): "+units.Count(uint64(c.OldAttempts))+" → "+units.Count(uint64(c.NewAttempts))+".")
	}
	return strings.Join(lines, "\n")
}

// FindingLines returns a line for each regression, failure and missing run.
func (v View) FindingLines() []string {
	return oneLineEach(append(v.describeFindings(v.Findings), v.allMissing()...))
}

// UnlikeLines returns a line for each configuration that fails because it does different work, has become unstable or has
// lost a guarantee.
func (v View) UnlikeLines() []string {
	return oneLineEach(v.describeFindings(slices.DeleteFunc(slices.Clone(v.Findings), func(f regress.Finding) bool { return f.Caveat.Kind == "" && !f.Weakens() })))
}

// FixedLines returns a line for each finding, for the night on which it no longer holds.
func (v View) FixedLines() (lines []string) {
	for _, f := range v.describeFindings(v.Findings) {
		what := strings.ToLower(f.heading())
		if f.kind == regress.Regressed {
			what = strings.TrimPrefix(f.what, ": ")
		}
		lines = append(lines, "FIXED  "+f.run+": no longer fails ("+what+")")
	}
	return lines
}

// WithheldLines returns a line for each configuration whose runs cannot show that nothing has regressed.
func (v View) WithheldLines() []string { return oneLineEach(v.describeFindings(v.Withheld)) }

// doubts returns the findings that make the comparison inconclusive. A nightly job judges tonight's runs once for all its
// comparisons, so its sections leave out the withheld ones.
func (v View) doubts() []regress.Finding {
	if v.Suggest.Command == suggest.Nightly {
		return v.Unconfirmed
	}
	return slices.Concat(v.Unconfirmed, v.Withheld)
}

// UnconfirmedLines returns a line for each loss that makes the comparison inconclusive.
func (v View) UnconfirmedLines() []string { return oneLineEach(v.describeFindings(v.Unconfirmed)) }

func oneLineEach(findings []findingText) (lines []string) {
	for _, f := range findings {
		lines = append(lines, f.heading()+"  "+f.run+cmp.Or(f.sized, f.what))
	}
	return lines
}

// CommandOf returns the command that repeats the runs of a finding.
func CommandOf(f regress.Finding) string {
	switch {
	case f.Kind == regress.SlowerProgram:
		return f.Command
	case f.Kind == regress.NewlyFailed: // The run fails without the search that chose its load.
		return f.Runs[0].Command
	case f.Compared != nil:
		return suggest.CommandFor(f.Compared).String()
	default:
		return suggest.CommandFor(f.Runs).String()
	}
}
