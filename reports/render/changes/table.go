package changes

import (
	"math"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/prose"
)

var assessments = map[regress.Assessment]string{
	regress.Regression:        "regression",
	regress.Improvement:       "improvement",
	regress.NotSignificant:    "not significant",
	regress.WithinTolerance:   "within tolerance",
	regress.TooFewSeeds:       "inconclusive",
	regress.SeedsNeeded:       "needs more seeds",
	regress.TooFewCommits:     "not tested",
	regress.ModelDiffers:      "model differs",
	regress.DefinitionsDiffer: "definitions differ",
	regress.LoadsDiffer:       "loads differ",
	regress.NotComparable:     "not comparable",
	regress.GroupLoses:        "a group loses",
	regress.TradeOff:          "trade-off",
	regress.OneSided:          "on one side only",
}

// changeTable has a line with the name of each changed configuration, and a row for each of its metrics.
func changeTable(rep *regress.Report, style layout.Styler) *layout.Table {
	t := &layout.Table{Heads: []string{"metric", "baseline", "new", "change", prose.CIHead, "assessment"}, Names: 1, Prose: 1}
	for _, run := range rep.Changed {
		t.Add(runName(&rep.Naming, run.New[0]))
		for i := range run.Changes {
			t.Add(changeCells(&run.Changes[i], style)...)
		}
	}
	return t
}

// changeCells returns the row of a metric.
func changeCells(c *regress.Change, style layout.Styler) []string {
	name, verdict := layout.NoBreak+layout.NoBreak+c.Name, assessments[c.Assessment] // indented below the name of the run
	if c.Assessment == regress.Regression {
		verdict = style.Bad(verdict)
	} else if c.Assessment == regress.Improvement {
		verdict = style.Good(verdict)
	}
	if c.Seeds == 0 {
		return []string{name, "–", "–", "–", "–", verdict}
	}
	half := "–"
	if c.DF > 0 {
		half = "±" + formatChange(c, c.HalfWidth())
	}
	bound := map[bool]string{true: ">" + layout.NoBreak}
	old, new := c.Censored()
	return []string{name, bound[old] + c.Format(c.Old), bound[new] + c.Format(c.New), signedChange(c), half, verdict}
}

// formatChange formats the size of a change: in percentage points for a share, and otherwise relative to
// the old value, unless that is 0.
func formatChange(c *regress.Change, x float64) string {
	switch {
	case c.Share:
		return units.Points(x)
	case c.Scale == 0:
		return c.Format(x)
	default:
		return units.Share(x / c.Scale)
	}
}

func signedChange(c *regress.Change) string {
	return units.Signed(c.Difference, formatChange(c, math.Abs(c.Difference)))
}

// sizedChange returns the name of a metric with its change.
func sizedChange(c *regress.Change) string { return c.Name + " " + prose.Unbroken(signedChange(c)) }

// changeWithInterval is like sizedChange, with the half-width of the confidence interval.
func changeWithInterval(c *regress.Change) string {
	return sizedChange(c) + layout.NoBreak + "±" + prose.Unbroken(formatChange(c, c.HalfWidth()))
}

func listChanges(changes []*regress.Change, text func(*regress.Change) string) string {
	var all []string
	for _, c := range changes {
		all = append(all, text(c))
	}
	return strings.Join(all, ", ")
}
