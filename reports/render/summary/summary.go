package summary

import (
	"io"
	"slices"
	"strings"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
)

// minBodyLines is the space that the body keeps regardless of the remarks. It is enough for eight
// rows.
const minBodyLines = 12

// Write writes the summary of results under a ranking, for a screen of width columns. It exceeds one screen only if
// there are many protocols, runs were measured, peaks or values of a setting are compared, runs fail, protocols have settings of their own, many
// notes must be shown, or a whole command is suggested in place of a flag.
func Write(w io.Writer, by rank.By, results []*result.Result, width int) error {
	return WriteIn(w, by, dimension.Layout{}, results, width)
}

// WriteIn is like Write. It omits no value if the rows are named, or the layout has an x-axis or a base.
func WriteIn(w io.Writer, by rank.By, l dimension.Layout, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	all := newScreen(rank.Compare(by, result.Printable(results)), prose.For(w, width)).find()
	// Measured failures of nodes, as of etcd, need the columns of the fault table.
	if measured, predicted := runset.Paired(result.Printable(results)); measured != nil && !slices.ContainsFunc(measured, (*result.Result).HadFailures) {
		_, err := io.WriteString(w, measuredSummary(all, measured, predicted))
		return err
	}
	if all.JudgedByFaults() {
		_, err := io.WriteString(w, all.faultSummary())
		return err
	}
	s := all.of(all.Applicable(), all.Printer)
	form, conclusion := &bodyWriter{Comparison: s.Comparison, Printer: s.Printer, crossovers: s.Crossovers()}, s.Conclusion()
	heading, failures := all.heading()+all.rankingHeading(s.Comparison), all.failures()
	if namedrows.Any(results) || l.X != "" || l.RelativeTo != "" {
		view, _ := rank.NewView(by, result.Printable(results), l) // The command has reported any error.
		_, err := io.WriteString(w, prose.Sections(heading, failures, s.fullTables(view), ranktext.OptimaText(s.Choice(), s.Width), s.ownSettings(), s.remarks()))
		return err
	}
	// The layout does not depend on the suggestions, so that run and report show the same results.
	plain := s.of(s.Comparison, prose.Printer{Width: s.Width, Style: s.Style, Suggest: suggest.Library})
	remarks := plain.remarks()
	choice := s.Choice()
	// The headline names the best values of a single protocol under up to two sets of conditions.
	tabulated := choice != nil && (!choice.OfValues || len(choice.Configurations) > 2)
	best := ""
	if tabulated && (len(ranktext.Optima(choice).Rows) <= minBodyLines || len(choice.Configurations) == 1 || !choice.Summarizes()) {
		best = ranktext.OptimaText(choice, s.Width)
	}
	room := prose.ScreenLines - strings.Count(prose.Sections(heading, best)+remarks, "\n") - 2 // blank lines
	body, headline := form.body(max(minBodyLines, room)), ""
	// Bars show every lead at a glance, unless the lead changes hands, or the longest bar is no winner.
	evident := body.isBars && len(conclusion.SoleLeads()) <= 1 && len(conclusion.Having(rank.Unlike, rank.Withheld)) == 0
	if choice != nil || (conclusion.Contested() || conclusion.Weaker() != nil) && !evident {
		headline = s.Sentences(ranktext.Headline(conclusion))
		if !body.isBars {
			body = form.condensed(max(minBodyLines, room-strings.Count(headline, "\n")-1))
		}
	}
	if isLoadSweep(s.Comparison) && choice == nil {
		body = summaryBody{text: form.latencyByLoad(max(minBodyLines, room))}
	}
	if tabulated && (best == "" || body.isGrid && choice.Swept != nil && choice.Summarizes()) {
		best = s.atBestValues()
		// The body would repeat the values of a single protocol, and could show few of three dimensions.
		if choice.OfValues || len(choice.Swept) > 1 {
			best, body = "", summaryBody{text: best, isGrid: true}
		}
	}
	_, err := io.WriteString(w, prose.Sections(heading, failures, headline, best, body.text, s.ownSettings(), s.remarks()))
	return err
}

// ownSettings lists the settings that protocols choose themselves, unless that would crowd out the results.
func (s *screen) ownSettings() string {
	if len(ranktext.OwnSettingRows(s.Comparison)) > prose.MaxListed {
		return s.Wrap("Many of these protocols choose some settings themselves: " + prose.Unbroken("see --details"))
	}
	return ranktext.OwnSettingLines(s.Comparison, s.Width)
}

// atBestValues returns the ranked metric of a choice, with a column or a cell for each set of conditions.
func (s *screen) atBestValues() string {
	t := newPageTable(s, &rank.View{Comparison: s.Comparison})
	if t.isGrid() {
		text, _ := newGrid(t.Conclusion(), pageRows, pageColumns).text(s.Printer)
		return text
	}
	t.others = nil
	table := t.along()
	return s.Wrap(table.Title) + table.Plain().Text(s.Width) + seeDetails(s.Printer, table.Note)
}

// summaryBody is the bar chart or table of a summary.
type summaryBody struct {
	text           string
	isBars, isGrid bool
}

// bodyWriter lays out the ranking itself, as bars or as a table.
type bodyWriter struct {
	*rank.Comparison
	prose.Printer
	crossovers []rank.Crossover // a table that must omit columns keeps those next to a crossover
	vsFirst    bool             // the variants are conditions, so bars compare them with the first instead of ranking them
	base       string           // the ID of the variant with which bars compare the others, or "" for the best
}

// body chooses the most detailed form that fits in room lines.
func (w *bodyWriter) body(room int) summaryBody {
	if rows, ok := w.valuesAsRows(); ok && strings.Count(rows.text, "\n") <= max(room, maxValueLines) {
		return rows
	}
	bars := summaryBody{text: w.bars(), isBars: true}
	switch {
	case strings.Count(bars.text, "\n") <= room || len(w.Configurations) == 0 || len(w.Swept) == 0 || listsPeaks(w.Comparison):
		return bars
	default:
		return w.condensed(room)
	}
}

// condensed returns a table with less detail than the bars of a sweep.
func (w *bodyWriter) condensed(room int) summaryBody {
	if len(w.Swept) == 1 {
		return w.table(room)
	}
	if text := w.stacked(room); text != "" {
		return summaryBody{text: text}
	}
	return summaryBody{text: w.grid(room), isGrid: true}
}
