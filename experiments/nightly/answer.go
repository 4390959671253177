package nightly

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/reportjson"
	"interleave/internal/base/units"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

// answer returns the first screen of the trend page, whose first row is top. REQUIRES: the history has a night.
func (h *history) answer(top row) answer.Answer {
	night := *h.latest()
	if night.CaveatSentences != nil { // Releases before 0.9 recorded only the short form.
		night.Caveats = slices.DeleteFunc(slices.Clone(night.CaveatSentences), func(s string) bool { return slices.Contains(night.Critical, s) })
	}
	a := answer.Answer{
		Sentence: strings.TrimSuffix(top.heading()+": "+top.reason(), ": "), Facts: reportjson.FactsOr(night.Facts, night.Simulator),
		Tables: []answer.Table{resultsOf(&night, h.night(night.Baseline))}, Critical: night.Critical, Caveats: night.remarks(),
	}
	switch {
	case top.failed() || night.DetectableLoss == 0: // Releases before 0.9 did not record it.
		a.Sentence += "."
	case night.DetectableLoss >= 1:
		a.Sentence += "; a throughput loss of any size may go undetected."
	default:
		a.Sentence += "; a throughput loss below " + units.Share(night.DetectableLoss) + " may go undetected."
	}
	if night.Power != "" && !top.failed() {
		a.Caveats = append(a.Caveats, night.Power)
	}
	return a
}

// maxResults is the number of configurations that leave room for the charts on the first screen.
const maxResults = 8

// resultsOf tabulates the means of a night, and their changes since the night base, which may be nil.
func resultsOf(night, base *entry) answer.Table {
	t := answer.Table{Heads: []string{"protocol", "throughput", "change", "p99", "change"}, Names: 1}
	earlier := map[[2]string]summary{}
	if base != nil {
		t.Note = "Changes are since " + base.label("the baseline") + "."
		for _, s := range base.Runs {
			earlier[[2]string{s.Scenario, s.Protocol}] = s
		}
	}
	change := func(now, was float64) string {
		if was == 0 {
			return "–"
		}
		return units.Signed(now-was, units.Percent(math.Abs(now/was-1)))
	}
	shown := night.Runs
	if len(shown) > maxResults {
		loss := func(s summary) float64 { return 1 - s.Throughput/earlier[[2]string{s.Scenario, s.Protocol}].Throughput }
		shown = slices.SortedStableFunc(slices.Values(shown), func(a, b summary) int { return cmp.Compare(loss(b), loss(a)) })[:maxResults]
		t.Title = fmt.Sprintf("%d of %d configurations, the largest loss first", maxResults, len(night.Runs))
	}
	scenario := ""
	for _, s := range shown {
		if s.Scenario != scenario {
			t.Rows, scenario = append(t.Rows, answer.Row{Heading: s.Scenario}), s.Scenario
		}
		was := earlier[[2]string{s.Scenario, s.Protocol}]
		cells := answer.Cells(s.Protocol, units.Rate(s.Throughput)+"/s", change(s.Throughput, was.Throughput), prose.Time(s.P99NS), change(s.P99NS, was.P99NS))
		t.Rows = append(t.Rows, answer.Row{Series: s.Protocol, Cells: cells})
	}
	return t
}
