package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

// Verdicts has the only words for a configuration without a winner.
var Verdicts = map[rank.Verdict]string{rank.Tied: "tie", rank.TooLittleData: "too little data", rank.Incomparable: "not comparable"}

// VerdictLegend explains the words of LeaderCell.
const VerdictLegend = "tie: negligible lead · too little data: add seeds or run longer"

// MapMarks has what stands in a cell that names nobody.
var MapMarks = map[rank.Verdict]string{rank.Tied: prose.Unbroken("all tie"), rank.TooLittleData: "░░░", rank.Incomparable: "–"}

// unopposed takes the place of the margin of a lead without a ranked rival.
const unopposed = "only"

// MapCell returns the names of the leaders with their margin over the rest. Without a lead, it names those that tie unless
// all do, and otherwise has the mark of the verdict.
func MapCell(s rank.Standing) answer.Cell {
	names := FrontNames(s)
	margin, _ := s.Margin()
	switch {
	case names == "":
		return answer.Cell{Text: MapMarks[s.Verdict()]}
	case s.Outcome != rank.Decided:
		return answer.Cell{Text: names, Interval: Verdicts[rank.Tied]}
	case s.Unopposed():
		return answer.Cell{Text: names, Interval: unopposed}
	default:
		return answer.Cell{Text: names, Interval: mapMargin(s.Leaders[0].By, margin)}
	}
}

// mapMargin is like formatMargin, but gives small leads as factors too, so that all cells of a map have the same unit.
func mapMargin(by rank.By, m rank.Margin) string {
	if by.Metric().Unit == metric.Share || m.Factor == 0 {
		return formatMargin(by, m)
	}
	return prose.Ratio(m.Factor) + "×"
}

// shortName is RowName without the qualifiers, which a legend or a headline has.
func shortName(v rank.Variant) string {
	v.Name = v.PlainName
	return RowName(&v)
}

// shortNames returns the distinct names in alphabetical order, so that a group has the same text in every cell.
func shortNames(variants []rank.Variant) (names []string) {
	for _, v := range variants {
		names = append(names, shortName(v))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// FrontNames names the leaders or, without a lead, those that tie for first place. It returns "" if no other contender is
// behind them.
func FrontNames(s rank.Standing) string {
	switch tied := s.Tied(); {
	case s.Verdict() == rank.TooLittleData:
		return strings.Join(shortNames(s.Leaders), " or ")
	case s.Outcome != rank.Decided && len(tied) < len(s.Contenders()):
		return strings.Join(shortNames(tied), ", ")
	}
	front, trailing := s.Front()
	names := shortNames(front)
	for _, name := range shortNames(trailing) {
		names = append(names, name+"?")
	}
	return strings.Join(names, ", ")
}

// MapKey explains the words in the cells of a map, and says who competes, since the losers are in no cell.
func MapKey(c *rank.Conclusion) (items []string) {
	explain := func(text string, applies func(s rank.Standing) bool) {
		if slices.ContainsFunc(c.Standings, applies) {
			items = append(items, text)
		}
	}
	explain("several names: a shared lead", func(s rank.Standing) bool { return len(s.Leaders) > 1 && s.Verdict() == rank.Tied })
	explain("?: behind, but not significantly", func(s rank.Standing) bool { _, trailing := s.Front(); return trailing != nil })
	explain("or: too little data to choose", func(s rank.Standing) bool { return len(s.Leaders) > 1 && s.Verdict() != rank.Tied })
	isTie := func(s rank.Standing) bool { return s.Outcome != rank.Decided && s.Verdict() == rank.Tied }
	explain("tie: negligible difference", isTie)
	explain("names that tie: no clear lead over the rest", func(s rank.Standing) bool { return isTie(s) && len(s.Tied()) < len(s.Contenders()) })
	explain(unopposed+": no rival can be ranked", rank.Standing.Unopposed)
	explain(MapMarks[rank.Incomparable]+" "+Verdicts[rank.Incomparable], func(s rank.Standing) bool { return s.Verdict() == rank.Incomparable })

	var contenders []rank.Variant
	for _, s := range c.Standings {
		contenders = append(contenders, s.Contenders()...)
	}
	const maxNamed = 8
	names := shortNames(contenders)
	if len(names) > maxNamed {
		names = []string{units.Plural(len(names), "contender")}
	}
	return append(items, "compared: "+strings.Join(names, ", "))
}

// MarginLegend explains the numbers of MapCell.
const MarginLegend = "lead over the rest"

// MapLegend is the legend of a map in the terminal.
func MapLegend(c *rank.Conclusion) string {
	var items []string
	if c.Leads != nil {
		items = append(items, "number: "+MarginLegend)
	}
	if slices.ContainsFunc(c.Standings, func(s rank.Standing) bool { return MapCell(s).Text == MapMarks[rank.TooLittleData] }) {
		items = append(items, MapMarks[rank.TooLittleData]+" "+Verdicts[rank.TooLittleData])
	}
	return prose.DotList(append(items, MapKey(c)...))
}

// ShadeLabels says which margins each shade of a map stands for.
func ShadeLabels(by rank.By) []string {
	limits := by.ShadeLimits()
	return []string{"< " + formatMargin(by, limits[0]), "≥ " + formatMargin(by, limits[0]), "≥ " + formatMargin(by, limits[1])}
}

// CellLines returns all that a cell of a map stands for: its settings, its verdict, and the value of each variant.
func CellLines(c *rank.Comparison, s rank.Standing) []string {
	verdict := Verdicts[s.Verdict()]
	switch mark := MapCell(s); {
	case s.Unopposed():
		verdict = "only " + prose.JoinAnd(shortNames(s.Leaders)) + " can be ranked"
	case s.Verdict() == rank.Won:
		verdict = mark.Text + " wins" + prefixed(" by ", mark.Interval)
	case s.Outcome == rank.Decided && s.Verdict() == rank.Tied:
		verdict = mark.Text + " share a lead" + prefixed(" of ", mark.Interval)
	case FrontNames(s) != "":
		verdict += " (" + mark.Text + ")"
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
