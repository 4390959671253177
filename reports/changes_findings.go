package reports

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/internal/render/label"
)

var findingHeadings = map[findingKind]string{
	regressed: "REGRESSION", unconfirmed: "INCONCLUSIVE", newlyFailed: "FAILED", missingRun: "MISSING", slowerProgram: "SLOWER",
}

// findingText is a finding in words.
type findingText struct {
	kind    findingKind
	run     string // the name of the run
	what    string // follows the name
	sized   string // what, with the size of each change; "" if what includes it
	why     string // further lines
	command string
}

func (f *findingText) heading() string { return findingHeadings[f.kind] }

// describeFindings puts findings into words.
func describeFindings(c *changeReport, findings ...[]finding) (texts []findingText) {
	for _, f := range slices.Concat(findings...) {
		var run *Result
		if f.runs != nil {
			run = f.runs[0]
		}
		t := findingText{kind: f.kind, run: runName(&c.naming, run), command: f.command}
		switch f.kind {
		case regressed:
			t.what = ": " + listFigures(f.figures, func(f *figure) string { return f.name })
			t.sized, t.why = ": "+listFigures(f.figures, sizedChange), causeText(f.cause)
		case unconfirmed:
			t.what = ": " + listFigures(f.figures, sizedChange)
			t.why = strings.TrimSpace(remedy(c, f.figures) + "\n" + causeText(f.cause))
		case newlyFailed:
			t.what = ": " + failureLabel(run)
		case missingRun:
			t.what = ofSeeds(f.runs)
		case slowerProgram:
			t.what = ": " + speedText(c.speed)
		}
		texts = append(texts, t)
	}
	return texts
}

// allMissing describes the runs that only the old results have. A comparison with part of a baseline
// has many of them, so several share one line.
func allMissing(c *changeReport) []findingText {
	const named = 3
	missing := describeFindings(c, c.missing)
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
	return []findingText{{kind: missingRun, what: units.Count(uint64(len(missing))) + " configurations are only in the baseline: " + strings.Join(items, "; ")}}
}

// causeText has a line for each symptom of a regression.
func causeText(c *cause) string {
	var lines, grown []string
	for _, p := range c.parts {
		grown = append(grown, label.Part(p.part)+" +"+units.Time(int64(p.more)))
	}
	if grown != nil {
		lines = append(lines, "Mean latency +"+units.Time(int64(c.latency))+": "+strings.Join(grown, ", ")+".")
	}
	for _, a := range c.aborts {
		lines = append(lines, "Abort rate ("+a.reason+"): "+units.Share(a.old)+" → "+units.Share(a.new)+".")
	}
	if c.newAttempts != c.oldAttempts {
		lines = append(lines, "Attempts per request (p99): "+units.Count(uint64(c.oldAttempts))+" → "+units.Count(uint64(c.newAttempts))+".")
	}
	return strings.Join(lines, "\n")
}

// findingLines returns a line for each regression, failure and missing run.
func findingLines(c *changeReport) []string {
	return oneLineEach(append(describeFindings(c, c.findings), allMissing(c)...))
}

// unconfirmedLines returns a line for each loss that is not confirmed. Those that make the comparison
// inconclusive come first.
func unconfirmedLines(c *changeReport) []string {
	lines := oneLineEach(describeFindings(c, c.doubts))
	if possible := possibleLosses(c); possible != "" {
		lines = append(lines, possible)
	}
	return lines
}

func oneLineEach(findings []findingText) (lines []string) {
	for _, f := range findings {
		lines = append(lines, f.heading()+"  "+f.run+cmp.Or(f.sized, f.what))
	}
	return lines
}
