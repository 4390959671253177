package summary

import (
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
)

// byRow returns the form with a row for each variant of each configuration, and the sheet's columns. Its size counts only the
// columns that are not essential. Bars are never cut short, since a sweep that has too many takes another form.
func (s *sheet) byRow() form {
	columns := s.columns()
	f := form{table: func(z size) answer.Table { return s.rowTable(mostImportant(columns, z.columns), z.rows) }}
	f.whole.columns = len(columns) - len(mostImportant(columns, 0))
	for _, conf := range s.Configurations {
		f.whole.rows = max(f.whole.rows, len(s.Configurations)*(1+len(conf.Variants)))
	}
	if s.hasBars() {
		f.least.rows = f.whole.rows
	}
	return f
}

// hasBars reports whether the form byRow is a bar chart.
func (s *sheet) hasBars() bool { return !s.page && !s.faults }

// rowTable samples the configurations, and then keeps the best variants of each, so as to have about maxRows rows.
func (s *sheet) rowTable(columns []column, maxRows int) answer.Table {
	t := s.newTable(answer.Estimates)
	if s.hasBars() {
		t.Style = answer.Bars
	}
	for _, c := range columns {
		if !s.hasBars() {
			c.head = strings.ReplaceAll(c.head, "\n", " ")
		}
		t.Heads = append(t.Heads, c.head)
	}
	if columns[len(columns)-1].prose {
		t.Prose = 1
	}
	cells := func(e entry) (all []answer.Cell) {
		for _, c := range columns {
			all = append(all, c.cell(e))
		}
		return all
	}

	all := configurationsBySkew(s.Comparison)
	confs := layout.Sampled(all, max(2, maxRows/(1+len(s.Configurations[all[0]].Variants))))
	omittedRows := ""
	for i, conf := range confs {
		if i > 0 && s.hasBars() {
			t.Rows = append(t.Rows, answer.Row{})
		}
		ranked := s.Configurations[conf].InRankOrder()
		shown := s.ordered(ranked[:min(len(ranked), maxRows)])
		omittedRows = prose.OfAll(len(shown), len(ranked), "rows")
		addHeading(&t, s.groupTitle(conf))
		for j := range shown {
			e := entry{Variant: &shown[j], conf: conf, standing: s.standings[conf]}
			s.addRow(&t, shown, j, cells(e))
			t.Rows = append(t.Rows, s.predictionRows(e, cells)...)
		}
	}
	t.Note = s.note(omitted(omittedRows, prose.OfAll(len(confs), len(all), "configurations")))
	return t
}

// groupTitle returns the subheading of a configuration, or "" if it needs none.
func (s *sheet) groupTitle(conf int) string {
	c := &s.Configurations[conf]
	switch {
	case s.soleProtocol != nil && s.soleProtocol.Serializable():
		return prose.DotList([]string{s.soleProtocol.Name, ranktext.Title(c)})
	case s.soleProtocol != nil:
		return prose.DotList([]string{s.soleProtocol.Name, ranktext.Title(c), s.Style.Faint(ranktext.WeakerHeading)})
	case s.page || !s.faults:
		return ranktext.Title(c)
	case s.sharedFaultPlan() != "": // The title of the table has the plan.
		return breakable(ranktext.TitleWithout(c, "fault"))
	default:
		return breakable(ranktext.Title(c))
	}
}
