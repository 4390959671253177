package summary

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Narrative is the text of a summary in separate pieces, for the HTML report and the web UI.
// overview.Overview documents the fields, and calls the headline Answer.
type Narrative struct {
	Settings, Passed, Failures, Bounds                string
	Headline, Notes, Starved, OwnSettings, Placements []string
}

// starvedShown is the maximum number of runs whose starvation a narrative explains, the worst first.
const starvedShown = 20

// Narrate describes a comparison of results.
func Narrate(c *rank.Comparison, results []*result.Result, wording message.Renderer) *Narrative {
	s := newScreen(c, prose.Printer{Width: layout.ScreenWidth, Wording: wording})
	failures, found := s.failures(), findings.Writer{Wording: wording}.Of(c).Beside(finding.Failed)
	if measured, _ := runset.Paired(results); measured != nil { // A protocol does not compete with a prediction.
		results, c = measured, rank.Compare(c.By, measured)
		s = newScreen(c, s.Printer)
	}
	n := &Narrative{
		Settings: strings.Join(strings.Fields(s.runs.Heading()), " "), Passed: ranktext.Passed(s.Comparison), Failures: failures,
		Bounds: ranktext.BoundsFootnote(&s.Bounds), Notes: note.Texts(found.Notes()), Placements: s.runs.Placements(),
	}
	n.Notes = append(n.Notes, runtext.UndefinedStarvation(metric.All, s.Results)...)
	for _, item := range []string{s.seeds(), ranktext.Missing(c)} {
		if item != "" {
			n.Settings += " · " + item
		}
	}
	for _, row := range ranktext.OwnSettingRows(s.Comparison) {
		n.OwnSettings = append(n.OwnSettings, row[0]+": "+row[1])
	}
	critical, others := slices.DeleteFunc(found, func(f findings.Finding) bool { return f.Note.Category != "" }).Sentences(finding.Warning)
	n.Headline = slices.Concat(critical, conclusionOf(c), others)
	if worst := ranktext.WorstStarvation(c); worst != "" {
		n.Starved = append(n.Starved, strings.Join(append([]string{worst + "."}, ranktext.WhoStarves(c)...), " "))
		byShare := slices.SortedStableFunc(slices.Values(results), func(x, y *result.Result) int {
			return cmp.Compare(result.StarvedMetric.Value(y, metric.All), result.StarvedMetric.Value(x, metric.All))
		})
		byShare = slices.DeleteFunc(byShare, (*result.Result).Faulted)
		for _, r := range byShare[:min(starvedShown, len(byShare))] {
			n.Starved = append(n.Starved, s.runs.Explain(r)...)
		}
	}
	for _, texts := range [][]string{n.Headline, n.Notes, n.Starved} {
		for i := range texts {
			texts[i] = prose.BindUnits(texts[i])
		}
	}
	return n
}
