package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// Answer returns the first screen of a comparison, for the HTML report and the web UI. The caller shows the failures.
func Answer(v *rank.View, wording message.Renderer) answer.Answer {
	// The findings name rows and configurations as the terminal does, whatever the view has on its axis.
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
	sentences, t := conclusionOf(c), newPageTable(s.of(c, s.Printer), v)
	a.Sentence = sentences[0]
	if measured, predicted := runset.Paired(v.Results); measured != nil {
		model := newScreen(rank.Compare(v.By, predicted), s.Printer)
		s = newScreen(rank.Compare(v.By, slices.Concat(v.Results, v.Interrupted)), s.Printer)
		a.Sentence = strings.TrimSuffix(a.Sentence, ".") + medianError(c, model.Comparison) + "."
		t.addBesideMain(predictionColumn(model.Comparison))
	}
	if a.Mapped = hasMap(t.Comparison); !a.Mapped {
		a.Tables = []answer.Table{t.table()}
	} else {
		a.Tables = t.besideMap()
	}
	if phases := rankPhases(c); phases != nil {
		a.Sentence = strings.TrimSpace(a.Sentence + " " + phases.sentence())
		a.Tables = append(a.Tables, phases.table(ranktext.RowName))
	}
	if !t.hasAllMetrics() && t.others != nil {
		a.TradeOff = ranktext.TradeOff(t.Conclusion(), t.others)
	}
	a.Critical, a.Caveats = s.find(t.caveats()...).found.Sentences(finding.Warning)
	if worst, in := c.WorstStarvation(); in != nil && len(worst.Run.Classes) > 1 && !worst.Unremarkable() {
		sentences = append(sentences, prose.BindUnits(ranktext.WorstStarvation(c))+".") // The table does not name the class.
	}
	a.Caveats = slices.Concat(t.edge(), sentences[1:], a.Caveats)
	a.Sentence = label.CapitalsIn(v.Results, a.Sentence)[0]
	a.Critical, a.Caveats = label.CapitalsIn(v.Results, a.Critical...), label.CapitalsIn(v.Results, a.Caveats...)
	return a
}

// BesideMap returns the tables that Answer would have beside the map of another metric.
func BesideMap(v *rank.View, by rank.By) []answer.Table {
	under := *v
	under.Comparison = v.Under(by)
	return newPageTable(newScreen(under.Comparison, prose.Printer{Width: layout.ScreenWidth}), &under).besideMap()
}

// besideMap returns the values of a sweep that is small enough. The other main metrics have their own maps.
func (t pageTable) besideMap() []answer.Table {
	if t.isGrid() {
		return nil
	}
	t.others = t.others[len(otherMetrics(t.Comparison)):]
	return []answer.Table{t.table()}
}

// Facts returns a sentence on the main settings for a caption, and all facts of Answer.
func Facts(results []*result.Result) (setup string, all []string) {
	s := newScreen(rank.Compare(rank.By{}, runset.WithoutPredictions(results)), prose.Printer{})
	return strings.TrimSuffix(s.runs.Setup()+"; "+s.seeds(), "; "), s.facts()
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

// conclusionOf returns the sentence that answers a comparison, followed by any that its faults need.
func conclusionOf(c *rank.Comparison) []string {
	outages := ranktext.Unavailability(c)
	if c.JudgedByFaults() {
		if all := slices.Concat(ranktext.Recoveries(c.OnlyFaulted()), outages, changingLead(c.OnlyFaulted())); all != nil {
			return all
		}
	}
	if c.By.Metric().Faults {
		outages = nil
	}
	tieBreakers := []rank.By{rank.ByStarved, rank.ByP99}
	if c.Results[0].HasClasses() { // The p99 latency favours a protocol that starves a rare class.
		tieBreakers = []rank.By{rank.ByStarved}
	}
	return append(ranktext.Headline(c.Applicable().Conclusion(), tieBreakers...), outages...)
}
