package summary

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// phaseRanking ranks the variants of a comparison in each of its measured phases.
type phaseRanking struct {
	*rank.Comparison
	by     rank.By // of all requests
	phases []result.Phase
}

// rankPhases returns nil unless all runs have the same phases, and several.
func rankPhases(c *rank.Comparison) *phaseRanking {
	if len(c.Configurations) == 0 || !c.Results[0].ChangesOverTime() {
		return nil
	}
	first := c.Results[0]
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Setting("phases") != first.Setting("phases") }) {
		return nil
	}
	by := c.By.OfClass(metric.All)
	if m := c.By.Metric(); !m.PerClass || m.Class != metric.All && !m.OfPhase() { // A phase has no classes of its own.
		by = rank.By{}.For(c.Results)
	}
	inWarmup := func(p result.Phase) bool { return p.ToNS <= first.WarmupNS }
	return &phaseRanking{c, by, slices.DeleteFunc(slices.Clone(first.Phases), inWarmup)}
}

func (r *phaseRanking) standing(conf int, p *result.Phase) rank.Standing {
	return r.Under(r.by.OfClass(metric.PhasePrefix + p.Name)).Configurations[conf].Standing()
}

// winner names the winner of a standing, or says why it has none.
func winner(s rank.Standing, name func(*rank.Variant) string) string {
	switch top := &s.Contenders()[0]; {
	case s.Verdict() != rank.Won:
		return ranktext.Verdicts[s.Verdict()]
	case s.FairWinner() == nil:
		return ranktext.Verdicts[rank.Incomparable]
	default:
		return name(top)
	}
}

// table has a row for each phase, and a column for each of the best variants.
func (r *phaseRanking) table(m Medium) answer.Table {
	const maxRows, maxVariants = 12, 5
	confs := layout.Sampled(configurationsBySkew(r.Comparison), max(2, maxRows/len(r.phases)))
	phases, variants := layout.Sampled(r.phases, max(3, maxRows/len(confs))), chooseRows(r.Comparison, r.Conclusion().Standings, maxVariants)
	t := answer.Table{Title: ranktext.MetricHeading(r.by) + " by phase", Heads: []string{"phase", "start"}, Names: 1, Prose: 1}
	for i := range variants {
		head := m.name(&variants[i])
		if !variants[i].Serializable() {
			head += weakerMark
		}
		t.Heads = append(t.Heads, head)
	}
	if hasRivals(r.Comparison) {
		t.Heads, t.Prose = append(t.Heads, "winner"), 2
	}
	t.Heads = append(t.Heads, "settings")
	for _, conf := range confs {
		if title := ranktext.Title(&r.Configurations[conf]); title != "" {
			t.Rows = append(t.Rows, answer.Row{Heading: title})
		}
		for i := range phases {
			p := &phases[i]
			s, cells := r.standing(conf, p), answer.Cells(p.Name, units.Duration(time.Duration(p.FromNS)))
			for _, v := range variants {
				cell := answer.Cell{Text: "–"}
				if own := s.Variant(v.Name); own != nil {
					cell = ranktext.MarkedCell(s, own)
				}
				if !m.page && cell.Mark != answer.Warning { // A terminal is narrow, and the column of winners replaces the marks.
					cell = answer.Cell{Text: cell.Text}
				}
				cells = append(cells, cell)
			}
			if hasRivals(r.Comparison) {
				cells = append(cells, answer.Cell{Text: winner(s, m.name)})
			}
			t.Rows = append(t.Rows, answer.Row{Cells: append(cells, answer.Cell{Text: runtext.PhaseSettings(p)})})
		}
	}
	t.Note = m.note(omitted(prose.OfAll(len(phases), len(r.phases), "phases"), prose.OfAll(len(variants), len(r.Rows()), "protocols"),
		prose.OfAll(len(confs), len(r.Configurations), "configurations")))
	return t
}

// sentence says who wins which phases, or returns "" if the comparison has no rivals or several configurations.
func (r *phaseRanking) sentence() string {
	if len(r.Configurations) > 1 || !hasRivals(r.Comparison) {
		return ""
	}
	const tie, open = "the lead is tied in ", "there is no clear winner in "
	var clauses []string
	phases := map[string][]string{}
	for i := range r.phases {
		s, clause := r.standing(0, &r.phases[i]), open
		if s.FairWinner() != nil {
			clause = prose.Quoted(s.FairWinner().Name) + " wins "
		} else if s.Verdict() == rank.Tied {
			clause = tie
		}
		if phases[clause] == nil {
			clauses = append(clauses, clause)
		}
		phases[clause] = append(phases[clause], r.phases[i].Name)
	}
	place := map[string]int{tie: 1, open: 2} // after the winners
	slices.SortStableFunc(clauses, func(x, y string) int { return place[x] - place[y] })
	for i, clause := range clauses {
		if names := phases[clause]; len(names) > prose.MaxListed {
			clauses[i] += units.Plural(len(names), "phase")
		} else {
			clauses[i] += prose.JoinAnd(names)
		}
	}
	return "By phase, " + strings.Join(clauses, "; ") + "."
}
