package summary

import (
	"cmp"
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Details has the texts of the sections that follow the first screen of a page.
type Details struct {
	Settings    string   // all settings that the runs share
	OwnSettings []string // a line for each protocol that chose some settings itself
	Placements  []string // a line for each placement of leaders, followers and services in several zones
	Notes       []string // all notes of the runs, including those that are too minor for the first screen
	Starved     []string // the worst starvation, and then its causes in each run
}

func (b *builder) details(found findings.List) Details {
	c, runs := b.judged, &runtext.Writer{Set: b.judged.Set, Printer: b.Printer}
	d := Details{
		Settings:    strings.Join(strings.Fields(runs.Heading()), " "),
		OwnSettings: ranktext.OwnSettingLines(c),
		Placements:  runs.Placements(),
		Notes:       b.forPage(append(note.Texts(found.Notes()), runtext.UndefinedStarvation(metric.All, c.Results)...)),
		Starved:     b.forPage(causesOfStarvation(c, runs)),
	}
	for _, item := range []string{seeds(c), ranktext.Missing(c)} {
		if item != "" {
			d.Settings += " · " + item
		}
	}
	return d
}

// forPage keeps each number in the sentences with its unit, and gives protocols the capitals that they have in the table.
func (b *builder) forPage(sentences []string) []string {
	sentences = label.CapitalsIn(b.view.Results, sentences...)
	for i := range sentences {
		sentences[i] = prose.BindUnits(sentences[i])
	}
	return sentences
}

// causesOfStarvation describes the worst starvation, and then explains that of the worst runs without faults.
func causesOfStarvation(c *rank.Comparison, runs *runtext.Writer) []string {
	const maxRuns = 20
	worst := ranktext.WorstStarvation(c)
	if worst == "" {
		return nil
	}
	texts := []string{strings.Join(append([]string{worst + "."}, ranktext.WhoStarves(c)...), " ")}
	byShare := slices.SortedStableFunc(slices.Values(c.Results), func(x, y *result.Result) int {
		return cmp.Compare(result.StarvedMetric.Value(y, metric.All), result.StarvedMetric.Value(x, metric.All))
	})
	byShare = slices.DeleteFunc(byShare, (*result.Result).Faulted)
	for _, r := range byShare[:min(maxRuns, len(byShare))] {
		texts = append(texts, runs.Explain(r)...)
	}
	return texts
}
