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
	"interleave/internal/base/units"
	"interleave/internal/render/answer"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// Answer returns the first screen of a comparison, for the HTML report and the web UI. The caller shows the failures.
func Answer(v *rank.View, wording message.Renderer) answer.Answer {
	// The caveats name rows and configurations as the terminal does, whatever the view has on its axis.
	judged := runset.WithoutPredictions(v.Results)
	s := newScreen(rank.Compare(v.By, append(slices.Clip(judged), v.Interrupted...)), prose.Printer{Width: layout.ScreenWidth, Wording: wording})
	c := v.Comparison
	if len(judged) < len(v.Results) {
		c = s.Comparison
	}
	a := answer.Answer{Sentence: "No run has finished.", Facts: s.facts()}
	if len(c.Configurations) == 0 {
		return a
	}
	sentences, t := findings(c), newPageTable(s.of(c, s.Printer), v)
	a.Sentence = sentences[0]
	s.caveats = append(s.caveats, t.caveats()...)
	if measured, predicted := runset.Paired(v.Results); measured != nil {
		model := newScreen(rank.Compare(v.By, predicted), s.Printer)
		adviseDuration(model.caveats, predicted)
		s.caveats = append(s.caveats, model.caveats...)
		a.Sentence = strings.TrimSuffix(a.Sentence, ".") + medianError(c, model.Comparison) + "."
		t.addBesideMain(predictionColumn(model.Comparison))
	}
	a.Tables = []answer.Table{t.table()}
	for _, text := range slices.Concat(s.pageCaveats(), []string{t.edge()}, sentences[1:], s.pageNotes()) {
		if text != "" {
			a.Caveats = append(a.Caveats, prose.BindUnits(prose.Capitalized(strings.TrimSuffix(text, ".")))+".")
		}
	}
	return a
}

// pageCaveats returns what is wrong with the runs themselves, and what the table does not mark.
func (s *screen) pageCaveats() (all []string) {
	if missing := s.missing(); missing != "" {
		all = append(all, "Incomplete: "+missing)
	}
	all = append(all, caveattext.Sentences(s.caveats.Without(caveat.Failed, caveat.Weaker, caveat.Async), s.Wording)...)
	if worst, in := s.WorstStarvation(); in != nil && len(worst.Run.Classes) > 1 && !s.needsNoLine(worst) {
		all = append(all, ranktext.WorstStarvation(s.Comparison)) // The table does not name the class.
	}
	return all
}

// pageNotes returns the lesser qualifications of an answer. Some texts may be empty.
func (s *screen) pageNotes() []string {
	all := slices.Concat(s.qualifications(), s.runs.Caveats(), s.runs.Disturbances())
	all = append(all, ranktext.Overloaded(s.Comparison), ranktext.LatencyBound(s.Comparison, s.Wording), s.runs.Checks(result.CheckSkipped))
	for _, n := range s.decisiveNotes("the notes") {
		if n.Category == note.Bottleneck && judgedByFaults(s.Comparison) { // A backlog always saturates something.
			continue
		}
		if n.Category == note.Server { // It begins with a name, which must not be capitalized.
			n.Text = "protocol " + n.Text
		}
		all = append(all, n.Text+departureEffects[n.Args.Effect])
	}
	return all
}

var departureEffects = map[note.Effect]string{
	note.Handicap: ". The published design may rank higher", note.Advantage: ". The published design may rank lower",
}

// Facts returns those of Answer alone, for a caption.
func Facts(results []*result.Result) []string {
	return newScreen(rank.Compare(rank.By{}, runset.WithoutPredictions(results)), prose.Printer{}).facts()
}

func (s *screen) facts() []string {
	all := append(s.runs.Facts(), s.seeds())
	if own := ranktext.OwnSettingRows(s.Comparison); own != nil {
		all = append(all, units.Quantity(uint64(len(own)), "protocol with its own settings", "protocols with their own settings"))
	}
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
