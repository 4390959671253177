package summary

import (
	"bytes"
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/plot"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// A sheet holds what a table is about: the variants of some configurations, with their standings. The columns say what a
// table shows of each variant, and a form arranges the cells. Both read only the sheet.
type sheet struct {
	*rank.Comparison
	Medium
	standings []rank.Standing // one for each configuration
	view      *rank.View      // has the series of the charts

	faults bool             // the variants are judged by their availability, instead of the ranked metric
	base   *rank.Variant    // the row with which the others are compared, or nil for the best
	model  *rank.Comparison // the predictions, if the variants are measurements
	choice *rank.Choice     // set if the comparison is that of a choice

	// soleProtocol is set if the variants are the values of a swept setting under this one row.
	soleProtocol *rank.Variant
	// vsFirst is set if those values are conditions, which are compared with the first instead of being ranked.
	vsFirst bool

	// others has the conclusions in further metrics, whose leaders a page marks. Their cells also have confidence intervals
	// if allIntervals is set.
	others       []*rank.Conclusion
	allIntervals bool
}

// An entry is a variant in one configuration of a sheet.
type entry struct {
	*rank.Variant
	conf     int // the index of the configuration
	standing rank.Standing
	measured *rank.Variant // set if the variant is the prediction of this one; the standing is then among the predictions
}

func (m Medium) newSheet(c *rank.Comparison, view *rank.View) *sheet {
	s := &sheet{Comparison: c, Medium: m, view: view, faults: c.JudgedByFaults()}
	for i := range c.Configurations {
		s.standings = append(s.standings, c.Configurations[i].Standing())
	}
	if c == view.Comparison && view.Base != "" {
		rows := c.Rows()
		s.base = &rows[slices.IndexFunc(rows, func(v rank.Variant) bool { return v.ID == view.Base })]
	}
	return s
}

func (m Medium) choiceSheet(choice *rank.Choice, view *rank.View) *sheet {
	s := m.newSheet(choice.Comparison, view)
	s.choice = choice
	return s
}

// valuesAsRows returns the sheet of a single protocol with a variant for each value of what is swept. If one can choose some
// of the settings, their values are ranked. It returns nil if there are several protocols, or if a run would be left out.
func (s *sheet) valuesAsRows() *sheet {
	rows := s.Rows()
	if len(s.Configurations) < 2 || len(rows) != 1 {
		return nil
	}
	sweeps := s.Sweeps(s.Choosable)
	ranked := len(sweeps) > 0
	if !ranked {
		x := s.longestAxis()
		sweeps = s.Sweeps(func(d dimension.Dimension) bool { return d == x.Dimension })
	}
	arranged, variants := *s.Comparison, 0
	arranged.Configurations = nil
	for _, sweep := range sweeps {
		arranged.Configurations = append(arranged.Configurations, sweep.Configuration)
		variants += len(sweep.Variants)
	}
	if variants < len(s.Configurations) { // Some run has no other value beside it.
		return nil
	}
	values := s.newSheet(&arranged, s.view)
	values.soleProtocol, values.vsFirst = &rows[0], !ranked
	return values
}

// rankOtherMetrics sets others to the main metrics, followed by two of each class that a swept setting names.
func (s *sheet) rankOtherMetrics() {
	if s.faults {
		return
	}
	s.others = mainMetrics(s.Comparison)
	for _, class := range sweptClasses(s.Comparison) {
		for _, by := range classMetrics(s.Comparison, class)[:2] {
			if other := s.Under(by); other.By != s.By {
				s.others = append(s.others, other.Conclusion())
			}
		}
	}
}

// mainMetrics returns the conclusions in the main metrics other than the ranked one.
func mainMetrics(c *rank.Comparison) (all []*rank.Conclusion) {
	for _, m := range plot.MainFor(result.HasDeadlines(c.Results...)) {
		if other := c.Under(m.By); other.By.Metric() != c.By.Metric() {
			all = append(all, other.Conclusion())
		}
	}
	return all
}

// entry returns the named variant of a configuration, and whether it ran there. It did not if conf is -1.
func (s *sheet) entry(conf int, name string) (e entry, ran bool) {
	if conf < 0 {
		return entry{}, false
	}
	v := s.Configurations[conf].Variant(name)
	return entry{Variant: v, conf: conf, standing: s.standings[conf]}, v != nil
}

// ofValues reports whether the variants are the values of a setting, instead of protocols.
func (s *sheet) ofValues() bool { return s.soleProtocol != nil || s.choice != nil && s.choice.OfValues }

// atOptima reports whether each variant is a protocol at its best value.
func (s *sheet) atOptima() bool { return s.choice != nil && !s.choice.OfValues }

// ordered sorts variants, which are in the order of their ranks, for a table. Named rows and the values of a setting have
// their own order. A terminal has the variants that are weaker than serializable last, below their heading.
func (s *sheet) ordered(variants []rank.Variant) []rank.Variant {
	if s.ofValues() {
		all := s.Rows()
		place := func(v rank.Variant) int {
			return slices.IndexFunc(all, func(o rank.Variant) bool { return o.Name == v.Name })
		}
		slices.SortFunc(variants, func(x, y rank.Variant) int { return place(x) - place(y) })
	}
	variants = rank.InRowOrder(variants)
	if s.page {
		return variants
	}
	return moveLast(variants, func(v rank.Variant) bool { return !v.Serializable() })
}

// newTable returns a table that so far has only the column of the names.
func (s *sheet) newTable(style answer.Style) answer.Table {
	head := "protocol"
	if s.ofValues() {
		head = s.Results[0].Settings().ProtocolLabel
	}
	return answer.Table{Heads: []string{head}, Names: 1, Style: style}
}

// addHeading adds a subheading to a table, unless it is "".
func addHeading(t *answer.Table, heading string) {
	if heading != "" {
		t.Rows = append(t.Rows, answer.Row{Heading: heading})
	}
}

// addRow adds the row of the i-th variant of a group to a table. The cells follow its name.
func (s *sheet) addRow(t *answer.Table, group []rank.Variant, i int, cells []answer.Cell) {
	v := &group[i]
	row := answer.Row{Cells: append(answer.Cells(s.name(v)), cells...)}
	if s.page {
		row.Series = SeriesOf(s.view, v)
	}
	switch {
	case v.Serializable(), s.soleProtocol != nil: // The title of a single protocol's values says if it is weaker.
	case s.page:
		row.Cells[0].Text += weakerMark
	case i == 0 || group[i-1].Serializable():
		addHeading(t, s.Style.Faint(ranktext.WeakerHeading))
	}
	t.Rows = append(t.Rows, row)
}

// weakerMark follows the name of a variant that is weaker than serializable, unless it stands below such a heading.
const weakerMark = " *"

// name returns the name of a variant. A terminal has it as the user types it.
func (m Medium) name(v *rank.Variant) string {
	if m.page {
		return ranktext.RowName(v)
	}
	return v.Name
}

// legend explains the marks of a table that has a row for each variant. A terminal needs few, since its marks are words.
func (s *sheet) legend(t answer.Table) (items []string) {
	explain := func(applies bool, text string) {
		if applies {
			items = append(items, text)
		}
	}
	if !s.page {
		// A reader of a sweep with optima may take the mark for the optimum of a row.
		explain(s.choice == nil && s.Choice() != nil && hasMark(t, answer.Best), "best: beats the other protocols in its column")
		return append(items, ranktext.EdgeLegend(t))
	}
	explain(hasMark(t, answer.Best), "best: beats all its rivals")
	explain(hasMark(t, answer.Tied), "tied: negligibly behind the top")
	explain(slices.ContainsFunc(t.Rows, func(r answer.Row) bool { return r.Heading == otherMetricsHeading }) && hasRivals(s.Comparison), ranktext.VerdictLegend)
	items = append(items, ranktext.EdgeLegend(t))
	explain(slices.ContainsFunc(s.Rows(), func(v rank.Variant) bool { return v.Value.Known() }), "± 95% confidence interval")
	return append(items, s.weakerLegend())
}

// weakerLegend explains weakerMark, or returns "" if no row has it.
func (s *sheet) weakerLegend() string {
	if s.page && slices.ContainsFunc(s.Rows(), func(v rank.Variant) bool { return !v.Serializable() }) {
		return "* " + ranktext.WeakerHeading
	}
	return ""
}

func hasMark(t answer.Table, mark answer.Mark) bool {
	return slices.ContainsFunc(t.Rows, func(r answer.Row) bool {
		return slices.ContainsFunc(r.Cells, func(c answer.Cell) bool { return c.Mark == mark })
	})
}

// SeriesOf returns the series of a variant's runs in a view, which may arrange them differently.
func SeriesOf(view *rank.View, v *rank.Variant) (id string) {
	for _, conf := range view.Configurations {
		for _, o := range conf.Variants {
			if x, y := v.Runs[0], o.Runs[0]; x.Command == y.Command && x.Measured == y.Measured && x.Row == y.Row && bytes.Equal(x.Spec, y.Spec) {
				id = o.ID
			}
		}
	}
	return id
}
