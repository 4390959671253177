package summary

import (
	"math"
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/ranktext"
)

// This file chooses the form of the ranking. Each medium prefers a row for each variant, because that has all metrics. If
// there are too many, it takes a matrix of the ranked metric, and as a last resort a grid of the winners.

// pageSheet returns what a page ranks. If the sweep is a choice of settings, it has each protocol at its best value.
func (b *builder) pageSheet(c *rank.Comparison) *sheet {
	s := b.newSheet(rankedPart(c), b.view)
	if choice := s.Choice(); !s.faults && choice != nil && choice.Summarizes() {
		s = b.choiceSheet(choice, b.view)
	}
	s.model = b.model
	s.rankOtherMetrics()
	return s
}

// pageTable returns the table of a page's first screen.
func (s *sheet) pageTable() answer.Table {
	switch {
	case isLoadSweep(s.Comparison) && s.choice == nil:
		return pageBudget.fit(s.byLoad())
	case s.hasFewRows():
		t := pageBudget.fit(s.byRow())
		t.Note = s.note(t.Note, s.legend(t)...)
		return t
	default:
		return pageBudget.fit(s.inOneLineEach())
	}
}

// hasFewRows reports whether a page has room for a row for each variant of each configuration.
func (s *sheet) hasFewRows() bool {
	const maxGroups = 3 // More configurations are easier to compare side by side.
	confs, rows := len(s.Configurations), len(s.Rows())
	return confs == 1 || confs <= maxGroups && rows > 1 && confs*(rows+1) <= pageBudget.most.rows
}

// needsGrid reports whether there are too many combinations of settings to give each its column.
func (s *sheet) needsGrid() bool {
	return len(s.Swept) > 1 && len(s.Configurations) > pageBudget.most.columns && !s.faults
}

// inOneLineEach returns a matrix with a column for each configuration, unless that needs a grid.
func (s *sheet) inOneLineEach() form {
	if s.needsGrid() {
		return s.byCell()
	}
	return s.byConfiguration()
}

// besideMap returns the values of a sweep that is small enough. The other main metrics have their own maps.
func (s sheet) besideMap() []answer.Table {
	if s.needsGrid() {
		return nil
	}
	s.others = s.others[len(mainMetrics(s.Comparison)):]
	return []answer.Table{s.pageTable()}
}

// addRanking puts the tables of the ranking before the others of a terminal's document, with a sentence if they need one.
func (b *builder) addRanking(c *rank.Comparison) {
	if len(c.Configurations) == 0 {
		return
	}
	s, whole := b.newSheet(c, b.view), screenBudget(b.Printer, math.MaxInt)
	var tables []answer.Table
	switch l := b.view.Layout; {
	case b.model != nil:
		s.model, s.faults = b.model, false
		tables = []answer.Table{s.recoveries(), whole.fit(s.byRow()), predictionErrors(c, b.model)}
	case s.faults:
		const maxRows = 40
		whole.most.rows = maxRows
		b.Sentence = firstOf(changingLead(c))
		tables = []answer.Table{whole.fit(s.byRow())}
		tables[0].Title = s.faultTitle()
	case namedrows.Any(c.Results) || l.X != "" || l.RelativeTo != "":
		s = b.newSheet(b.view.Comparison, b.view)
		tables = append(s.allValues(whole), ranktext.Optima(c.Choice()))
		b.Parts = append(b.Parts, answer.Part{Texts: []string{s.definitions()}})
	default:
		tables = b.withinOneScreen(s)
	}
	b.Tables = append(tables, b.Tables...)
}

// allValues returns the tables of an experiment whose user has chosen the rows or the axes. They omit no value.
func (s *sheet) allValues(whole budget) []answer.Table {
	const maxBars = 3 // configurations
	n, chosenAxis := len(s.Configurations), s.view.Layout.X != ""
	switch {
	case isLoadSweep(s.Comparison) && s.base == nil && !chosenAxis:
		return []answer.Table{unlimited.fit(s.byLoad())}
	case n == 1, n <= maxBars && namedrows.Any(s.Results) && !chosenAxis:
		return []answer.Table{whole.fit(s.byRow())}
	}
	heading, tables := s.byPanel()
	tables[0].Title = heading + "\n" + tables[0].Title
	return tables
}

// withinOneScreen returns the most detailed tables that fit beside the rest of the document, and sets its sentence.
func (b *builder) withinOneScreen(s *sheet) []answer.Table {
	conclusion, choice := s.Conclusion(), s.Choice()
	// The sentence names the best values of a single protocol under up to two sets of conditions. Others need a table.
	tabulated := choice != nil && (!choice.OfValues || len(choice.Configurations) > 2)
	var optima answer.Table
	if tabulated {
		if t := ranktext.Optima(choice); len(t.Rows) <= minTableLines || len(choice.Configurations) == 1 || !choice.Summarizes() {
			optima = t
		}
	}
	room := func() budget {
		d := b.Document
		d.Tables = append(slices.Clip(d.Tables), optima)
		return d.room(b.Printer)
	}

	body, isBars := s.bars(room())
	// Bars show every lead at a glance, unless the lead changes hands, or the longest bar is no winner.
	evident := isBars && len(conclusion.SoleLeads()) <= 1 && len(conclusion.Having(rank.Unlike, rank.Withheld)) == 0
	if choice != nil || (conclusion.Contested() || conclusion.Weaker() != nil) && !evident {
		b.Sentence = firstOf(ranktext.Headline(conclusion))
	}
	isGrid := false
	switch {
	case isLoadSweep(s.Comparison) && choice == nil:
		body = room().fit(s.byLoad())
	case !isBars:
		body, isGrid = s.condensed(room())
	}

	// A long list of optima gives way to the ranked metric at these optima, and so does one that would stand above a grid.
	if tabulated && (optima.Rows == nil || isGrid && choice.Swept != nil && choice.Summarizes()) {
		optima = pageBudget.fit(b.choiceSheet(choice, b.view).inOneLineEach())
		// The body would repeat the values of a single protocol, and could show few of three dimensions.
		if choice.OfValues || len(choice.Swept) > 1 {
			return []answer.Table{optima}
		}
	}
	return []answer.Table{optima, body}
}

// bars returns a row for each variant, and whether a terminal should show these.
func (s *sheet) bars(room budget) (t answer.Table, shown bool) {
	// The values of a single protocol and the limits of peaks are worth more than one screen, since a matrix has one metric.
	const maxValueLines, maxPeakRows = 16, 40
	if values := s.valuesAsRows(); values != nil {
		roomier := screenBudget(s.Printer, max(room.lines, maxValueLines))
		if t = roomier.fit(values.byRow()); !roomier.tooHigh(t) {
			return t, true
		}
	}
	rows := 0
	for _, conf := range s.Configurations {
		rows += len(conf.Variants)
	}
	always := len(s.Swept) == 0 || s.HasPeak() && rows <= maxPeakRows
	if !always && rows > room.lines {
		return t, false
	}
	t = room.fit(s.byRow())
	return t, always || !room.tooHigh(t)
}

// condensed returns a terminal's table with less detail than the bars of a sweep.
func (s *sheet) condensed(room budget) (t answer.Table, isGrid bool) {
	if len(s.Swept) == 1 {
		return room.fit(s.byConfiguration()), false
	}
	if stacked, ok := s.stacked(); ok {
		if t = room.fit(stacked); !room.tooWide(t) && !room.tooHigh(t) {
			return t, false
		}
	}
	return room.fit(s.byCell()), true
}
