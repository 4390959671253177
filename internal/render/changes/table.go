package changes

import (
	"math"
	"strings"

	"interleave/internal/analysis/regress"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
)

var assessments = map[regress.Assessment]string{
	regress.Regression:        "regression",
	regress.Improvement:       "improvement",
	regress.NotSignificant:    "not significant",
	regress.WithinTolerance:   "within tolerance",
	regress.TooFewSeeds:       "inconclusive",
	regress.SeedsNeeded:       "needs more seeds",
	regress.TooFewCommits:     "not tested",
	regress.VersionsDiffer:    "versions differ",
	regress.DefinitionsDiffer: "definitions differ",
}

// changeTable has a line with the name of each changed configuration, and a row for each of its metrics.
func changeTable(c *regress.Report, style layout.Styler) *layout.Table {
	t := &layout.Table{Heads: []string{"metric", "baseline", "new", "change", prose.CIHead, "assessment"}, Names: 1, Prose: 1}
	for _, run := range c.Changed {
		t.Add(runName(&c.Naming, run.New[0]))
		for i := range run.Changes {
			t.Add(changeCells(&run.Changes[i], style)...)
		}
	}
	return t
}

// changeCells returns the row of a metric.
func changeCells(f *regress.Change, style layout.Styler) []string {
	name, verdict := layout.NoBreak+layout.NoBreak+f.Name, assessments[f.Assessment] // indented below the name of the run
	if f.Assessment == regress.Regression {
		verdict = style.Bad(verdict)
	} else if f.Assessment == regress.Improvement {
		verdict = style.Good(verdict)
	}
	if f.Seeds == 0 {
		return []string{name, "–", "–", "–", "–", verdict}
	}
	half := "–"
	if f.DF > 0 {
		half = "±" + formatChange(f, f.HalfWidth())
	}
	return []string{name, f.Format(f.Old), f.Format(f.New), signedChange(f), half, verdict}
}

// formatChange formats the size of a change: in percentage points for a share, and otherwise relative to
// the old value, unless that is 0.
func formatChange(f *regress.Change, x float64) string {
	switch {
	case f.Share:
		return units.Points(x)
	case f.Scale == 0:
		return f.Format(x)
	default:
		return units.Share(x / f.Scale)
	}
}

func signedChange(f *regress.Change) string {
	return units.Signed(f.Difference, formatChange(f, math.Abs(f.Difference)))
}

// sizedChange is the metric's name with its change.
func sizedChange(f *regress.Change) string { return f.Name + " " + prose.Unbroken(signedChange(f)) }

func listFigures(figures []*regress.Change, text func(*regress.Change) string) string {
	var all []string
	for _, f := range figures {
		all = append(all, text(f))
	}
	return strings.Join(all, ", ")
}
