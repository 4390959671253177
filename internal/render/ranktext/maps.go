package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/answer"
	"interleave/internal/render/prose"
)

// Verdicts has the only words for a configuration without a winner.
var Verdicts = map[rank.Verdict]string{rank.Tied: "tie", rank.TooLittleData: "too little data", rank.Incomparable: "not comparable"}

// VerdictLegend explains the words of LeaderCell.
const VerdictLegend = "tie: negligible lead · too little data: add seeds or run longer"

// mapMarks has the short forms of Verdicts.
var mapMarks = map[rank.Verdict]string{rank.Tied: "tie", rank.TooLittleData: "░░░", rank.Incomparable: "–"}

// unopposed takes the place of the margin of a winner that has no ranked rival, and UnopposedLegend explains it.
const (
	unopposed       = "only"
	UnopposedLegend = unopposed + ": no rival can be ranked"
)

// MapCell returns the winner of a standing with its margin, or the mark of its verdict.
func MapCell(s rank.Standing) answer.Cell {
	if s.Verdict() != rank.Won {
		return answer.Cell{Text: mapMarks[s.Verdict()]}
	}
	if s.Unopposed() {
		return answer.Cell{Text: shortName(s.Leaders[0]), Interval: unopposed}
	}
	return answer.Cell{Text: shortName(s.Leaders[0]), Interval: marginText(rank.Lead{Leaders: s.Leaders, Standings: []rank.Standing{s}})}
}

// shortName is RowName without the qualifiers, which a legend or a headline has.
func shortName(v rank.Variant) string {
	v.Name = v.PlainName
	return RowName(&v)
}

// Candidates names the variants that tie, or among which there is too little data to choose. It returns "" if no other
// contender is behind them.
func Candidates(s rank.Standing) string {
	candidates, separator := s.Leaders, " or "
	if tied := s.Tied(); s.Verdict() == rank.Tied && len(tied) < len(s.Contenders()) {
		candidates, separator = tied, ", "
	}
	var names []string
	for _, v := range candidates {
		names = append(names, shortName(v))
	}
	slices.Sort(names)
	return strings.Join(names, separator)
}

// MapLegend explains the marks of MapCell.
func MapLegend(c *rank.Conclusion) string {
	items := []string{"tie: negligible lead", mapMarks[rank.TooLittleData] + " " + Verdicts[rank.TooLittleData]}
	if len(c.SoleLeads()) > 0 {
		items = slices.Insert(items, 0, "name: the winner and its lead")
	}
	if slices.ContainsFunc(c.Standings, rank.Standing.Unopposed) {
		items = append(items, UnopposedLegend)
	}
	if len(c.Having(rank.Uncontested, rank.Unranked, rank.Unlike)) > 0 {
		items = append(items, mapMarks[rank.Incomparable]+" "+Verdicts[rank.Incomparable])
	}
	return prose.DotList(items)
}

// ShadeLegend says from which margins a map has its darker shades.
func ShadeLegend(by rank.By) string {
	limits := by.ShadeLimits()
	return "darker: lead from " + formatMargin(by, limits[0]) + ", " + formatMargin(by, limits[1])
}

// CellLines returns all that a cell of a map stands for: its settings, its verdict, and the value of each variant.
func CellLines(c *rank.Comparison, s rank.Standing) []string {
	verdict := Verdicts[s.Verdict()]
	switch mark := MapCell(s); {
	case s.Unopposed():
		verdict = "only " + mark.Text + " can be ranked"
	case s.Verdict() == rank.Won:
		verdict = mark.Text + " wins" + prefixed(" by ", mark.Interval)
	case Candidates(s) != "":
		verdict += " (" + Candidates(s) + ")"
	}
	lines := []string{shortTitle(c, s.Configuration) + ": " + verdict}
	for _, v := range s.InRankOrder() {
		name, cell := RowName(&v), MarkedCell(s, &v)
		if len(v.Point) > 0 {
			name += " at " + PointTitle(v.Point)
		}
		if !v.Serializable() {
			name += " (" + WeakerHeading + ")"
		}
		lines = append(lines, strings.TrimSpace(name+": "+ValueText(&v)+" "+cell.Interval))
	}
	return lines
}

// TradeOff says what the lead in the first metric costs in the others, and what holds the protocols back, in the one
// configuration that shows it best. It returns "" if no configuration has a winner, or if there is nothing to add.
func TradeOff(c *rank.Conclusion, others []*rank.Conclusion) string {
	at, ok := c.TradeOff(others)
	if !ok {
		return ""
	}
	s := c.Standings[at]
	leaders := leadersIn(append([]*rank.Conclusion{c}, others...), func(in *rank.Conclusion) []rank.Lead {
		if other := in.Standings[at]; in == c || other.FairWinner() != nil {
			return []rank.Lead{{Leaders: other.Leaders}}
		}
		return nil
	})
	var overheads []string
	for i, v := range s.Contenders() {
		named := i < 2 || slices.ContainsFunc(leaders, func(l leader) bool { return l.IsOf([]rank.Variant{v}) })
		if text := OverheadCell(&v, layout.Styler{}); named && text != "" && !v.Runs[0].Faulted() {
			overheads = append(overheads, text+" under "+prose.Quoted(shortName(v)))
		}
	}
	place := prose.Capitalized(strings.TrimSpace(scope(c.Comparison, s.Configuration))) + ", "
	text := place + Wording{asRows: true}.leaderOfEachMetric(leaders).String() + "."
	switch {
	case overheads != nil:
		return text + " Main overhead there (share of latency): " + strings.Join(overheads, ", ") + "."
	case len(leaders) > 1:
		return text
	default:
		return ""
	}
}
