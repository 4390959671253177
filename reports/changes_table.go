package reports

import (
	"math"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

var assessments = map[assessment]string{
	markWorse:         "regression",
	markBetter:        "improvement",
	notSignificant:    "not significant",
	withinTolerance:   "within tolerance",
	tooFewSeeds:       "inconclusive",
	seedsNeeded:       "needs more seeds",
	tooFewCommits:     "not tested",
	versionsDiffer:    "versions differ",
	definitionsDiffer: "definitions differ",
}

// changeTable has a line with the name of each changed configuration, and a row for each of its metrics.
func changeTable(c *changeReport, style layout.Styler) *layout.Table {
	t := &layout.Table{Heads: []string{"metric", "baseline", "new", "change", ciHead, "assessment"}, Names: 1, Prose: 1}
	for _, run := range c.changed {
		t.Add(runName(&c.naming, run.new[0]))
		for i := range run.figures {
			t.Add(changeCells(&run.figures[i], style)...)
		}
	}
	return t
}

// changeCells returns the row of a metric.
func changeCells(f *figure, style layout.Styler) []string {
	name, verdict := layout.NoBreak+layout.NoBreak+f.name, assessments[f.mark] // indented below the name of the run
	if f.mark == markWorse {
		verdict = style.Bad(verdict)
	} else if f.mark == markBetter {
		verdict = style.Good(verdict)
	}
	if f.seeds == 0 {
		return []string{name, "–", "–", "–", "–", verdict}
	}
	half := "–"
	if f.df > 0 {
		half = "±" + formatChange(f, f.half95())
	}
	return []string{name, f.format(f.old), f.format(f.new), signedChange(f), half, verdict}
}

// formatChange formats the size of a change: in percentage points for a share, and otherwise relative to
// the old value, unless that is 0.
func formatChange(f *figure, x float64) string {
	switch {
	case f.share:
		return units.Points(x)
	case f.scale == 0:
		return f.format(x)
	default:
		return units.Share(x / f.scale)
	}
}

func signedChange(f *figure) string {
	return units.Signed(f.change, formatChange(f, math.Abs(f.change)))
}

// sizedChange is the metric's name with its change.
func sizedChange(f *figure) string { return f.name + " " + unbroken(signedChange(f)) }

func listFigures(figures []*figure, text func(*figure) string) string {
	var all []string
	for _, f := range figures {
		all = append(all, text(f))
	}
	return strings.Join(all, ", ")
}
