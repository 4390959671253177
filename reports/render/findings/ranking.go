package findings

import (
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// OfRanking returns the findings that are about no single row.
func (w Writer) OfRanking(c *rank.Comparison) List {
	var notes []note.Note
	add := func(kind note.Kind, args note.Args) { notes = append(notes, finding.Note(kind, args)) }
	addTexts := func(kind note.Kind, texts ...string) {
		for _, text := range texts {
			notes = append(notes, detailed(kind, message.Text(text))...)
		}
	}
	m := c.By.Metric()

	addTexts(finding.Incomplete, ranktext.Missing(c))
	notes = append(notes, c.Applicable().SeedAdvice()...)
	if n := c.OpenCells(); n > 0 {
		remedy := note.Changes{}.Set("seed", "auto")
		if !c.By.Default() { // A report may rank by another metric than its spec does.
			remedy = remedy.Set("metric", m.String())
		}
		add(finding.OpenWinner, note.Args{Count: uint64(n), Changes: remedy})
	}
	class := metric.All
	if m.CountsStarved() || m.CountsLate() {
		class = m.Class
	}
	addTexts(finding.UndefinedStarvation, runtext.UndefinedStarvation(class, c.Results)...)
	if low, high, found := runset.UnequalThresholds(class, c.Results); found {
		add(finding.UnequalThresholds, note.Args{Duration: time.Duration(low), Limit: time.Duration(high)})
	}
	if names := c.WithoutEffect(); names != nil {
		add(finding.NoEffect, note.Args{Subject: prose.JoinAnd(names)})
	}
	addTexts(finding.LatencyBound, ranktext.LatencyBound(c, w.Wording))
	if m.Name == metric.Goodput && slices.ContainsFunc(c.Results, func(r *result.Result) bool { return !result.HasDeadlines(r) }) {
		add(finding.NoDeadline, note.Args{})
	}
	addTexts(finding.NoIsolation, w.runs(c.Set).UpperBoundAnomalies(ranktext.BoundsSentence(&c.Bounds))...)
	return w.ofComparison(c.Context(), notes...)
}

// ofComparison words notes that are about a whole comparison.
func (w Writer) ofComparison(in finding.Context, notes ...note.Note) (all List) {
	// The reader may copy a setting with its value, so it stays on one line.
	unbroken := message.Renderer(func(p message.Part) string {
		text := w.Wording.Render(message.Message{p})
		if p.Value != "" {
			return prose.Unbroken(text)
		}
		return text
	})
	for _, f := range finding.Collect(nil, notes, in) {
		all = append(all, Finding{Finding: f, Remedy: f.Note.Args.Changes, Text: unbroken.Render(finding.Message(f.Note))})
	}
	return all
}
