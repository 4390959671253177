package summary

import (
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/render/answer"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// Answer returns the first screen of a comparison, for the HTML report and the web UI. The caller shows the failures.
func Answer(v *rank.View, wording message.Renderer) answer.Answer {
	c := v.Comparison
	measured, predicted := runset.Paired(v.Results)
	if judged := runset.WithoutPredictions(v.Results); len(judged) < len(v.Results) {
		c = rank.Compare(v.By, judged)
	}
	s := newScreen(c, prose.Printer{Width: layout.ScreenWidth, Wording: wording})
	a := answer.Answer{Sentence: "No run has finished.", Facts: s.facts()}
	if len(c.Configurations) == 0 {
		return a
	}
	sentences, t := findings(c), newPageTable(s, v)
	a.Sentence = sentences[0]
	if measured != nil {
		model := rank.Compare(v.By, predicted)
		a.Sentence = strings.TrimSuffix(a.Sentence, ".") + medianError(c, model) + "."
		t.addBesideMain(predictionColumn(model))
	}
	a.Tables = []answer.Table{t.table()}

	caveats := append(s.caveats, t.caveats()...).Without(caveat.Failed, caveat.Weaker, caveat.Async)
	// A bottleneck explains an answer, but does not change it.
	notes := slices.DeleteFunc(s.decisiveNotes("the notes"), func(n result.Note) bool { return n.Category == note.Bottleneck })
	for i, n := range notes {
		notes[i].Text += departureEffects[n.Args.Effect]
	}
	a.Caveats = slices.Concat(caveattext.Sentences(caveats, wording), sentences[1:], s.qualifications(), s.runs.Caveats(), s.runs.Disturbances(),
		s.overloaded(), []string{ranktext.LatencyBound(c, wording), s.runs.Checks(result.CheckSkipped)}, note.Texts(notes))
	if missing := s.missing(); missing != "" {
		a.Caveats = slices.Insert(a.Caveats, 0, "Incomplete: "+missing)
	}
	a.Caveats = slices.DeleteFunc(a.Caveats, func(text string) bool { return text == "" })
	for i, text := range a.Caveats {
		a.Caveats[i] = prose.BindUnits(prose.Capitalized(strings.TrimSuffix(text, "."))) + "."
	}
	return a
}

// Facts returns those of Answer alone, for a caption.
func Facts(results []*result.Result) []string {
	return newScreen(rank.Compare(rank.By{}, runset.WithoutPredictions(results)), prose.Printer{}).facts()
}

var departureEffects = map[note.Effect]string{
	note.Handicap: ". The published design may rank higher", note.Advantage: ". The published design may rank lower",
}

func (s *screen) facts() []string {
	all := append(s.runs.Facts(), s.seeds())
	if s.Passed() {
		all = append(all, ranktext.Passed(s.Comparison))
	}
	return slices.DeleteFunc(all, func(fact string) bool { return fact == "" })
}

// judgedByFaults reports whether availability takes the place of the ranking. Outages distort the throughput, and a
// single run with faults has no confidence interval.
func judgedByFaults(c *rank.Comparison) bool { return c.Faulted() && c.By.Default() }

// findings returns the sentence that answers a comparison, followed by any that its faults need.
func findings(c *rank.Comparison) []string {
	outages := ranktext.Unavailability(c)
	if judgedByFaults(c) {
		if all := slices.Concat(ranktext.Recoveries(c.OnlyFaulted()), outages, changingLead(c.OnlyFaulted())); all != nil {
			return all
		}
	}
	if c.By.Metric().Faults {
		outages = nil
	}
	tieBreakers := []rank.By{rank.ByStarved, rank.ByP99}
	if len(c.Results[0].Classes) > 1 { // The totals favour a protocol that starves a rare class.
		tieBreakers = []rank.By{rank.ByWorstClass}
	}
	return append(ranktext.Headline(c.Applicable().Conclusion(), tieBreakers...), outages...)
}

// qualifications says what the ranked values mean, if that is not obvious.
func (s *screen) qualifications() []string {
	return slices.Concat(ranktext.SeedAdvice(s.Applicable(), s.Wording), ranktext.WithoutDeadline(s.Comparison),
		s.runs.UpperBoundAnomalies(ranktext.BoundsSentence(&s.Bounds)))
}
