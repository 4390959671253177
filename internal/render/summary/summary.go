package summary

import (
	"io"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/suggest"
	"interleave/reports/result"
)

// minBodyLines is the space that the body keeps regardless of the remarks. It is enough for eight
// rows.
const minBodyLines = 12

// optimaOnScreen is the maximum number of rows in a table of best values that precedes the body.
const optimaOnScreen = 10

// Write writes the summary of results under a ranking, for a screen of width columns. It exceeds one screen only if
// runs were measured, peaks or values of a setting are compared, runs fail, protocols have settings of their own, many
// notes must be shown, or a whole command is suggested in place of a flag.
func Write(w io.Writer, by rank.By, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	all := newScreen(rank.Compare(by, result.Printable(results)), prose.For(w, width))
	// Measured failures of nodes, as of etcd, need the columns of the fault table.
	if measured, predicted := runset.Paired(result.Printable(results)); measured != nil && !slices.ContainsFunc(measured, (*result.Result).HadFailures) {
		_, err := io.WriteString(w, measuredSummary(by, measured, predicted, all.Printer))
		return err
	}
	if judgedByFaults(all.Comparison) {
		_, err := io.WriteString(w, all.faultSummary())
		return err
	}
	s := all.of(all.Applicable(), all.Printer)
	if s.By.Metric().CountsStarved() && s.undefinedStarvation() != nil {
		s.caveats = s.caveats.Without(caveat.Undefined)
	}
	unmarked := s.caveats.Only(caveat.Unstable, caveat.TooShort) // in a table
	s.caveats = s.caveats.Without(markedInBars...)
	form, conclusion := &bodyWriter{Comparison: s.Comparison, Printer: s.Printer, crossovers: s.Crossovers(), choice: s.Choice()}, s.Conclusion()
	heading, failures := all.heading()+all.rankingHeading(s.Comparison), all.failures()
	// The layout does not depend on the suggestions, so that run and report show the same results.
	plain := s.of(s.Comparison, prose.Printer{Width: s.Width, Style: s.Style, Suggest: suggest.Library})
	remarks := plain.remarks(failures == "")
	best := ""
	if c := form.choice; c != nil && (!c.OfValues || len(c.Configurations) > 2) { // Otherwise the headline names them all.
		best = form.bestValues(optimaOnScreen)
	}
	room := prose.ScreenLines - strings.Count(prose.Sections(heading, best)+remarks, "\n") - 2 // blank lines
	body, headline := form.body(max(minBodyLines, room)), ""
	// Bars show every lead at a glance, unless the lead changes hands, or the longest bar is no winner.
	evident := body.isBars && len(conclusion.SoleLeads()) <= 1 && len(conclusion.Having(rank.Unlike)) == 0
	if form.choice != nil || (conclusion.Contested() || conclusion.Weaker() != nil) && !evident {
		headline = s.Sentences(ranktext.Headline(conclusion))
		if !body.isBars {
			body = form.condensed(max(minBodyLines, room-strings.Count(headline, "\n")-1))
		}
	}
	if body.isGrid && best != "" && !form.choice.OfValues { // The leader at a poor value says nothing more.
		best, body.text = "", form.bestValues(minBodyLines, "the best of "+units.Plural(len(s.Optima()[0].Variants), "value"))
	}
	if !body.isBars && !body.marksAll {
		body.text += s.Sentences(caveattext.Sentences(unmarked, s.Wording))
	}
	if body.isBars && !showsMissed(s.Comparison) || s.By.Metric().CountsStarved() { // other tables have no starved share
		body.text += s.Sentences(s.undefinedStarvation())
	}
	if overheads := s.Sentences(ranktext.Overheads(s.Comparison)); !body.hasOverhead &&
		strings.Count(prose.Sections(heading, headline+overheads, best, body.text, remarks), "\n") <= prose.ScreenLines {
		headline += overheads
	}
	_, err := io.WriteString(w, prose.Sections(heading, failures, headline, best, body.text, ranktext.OwnSettingLines(s.Comparison, s.Width), s.remarks(failures == "")))
	return err
}

// bestValues returns the table of optima. Of a long table, it shows the last conditions, which are usually the hardest.
func (w *bodyWriter) bestValues(rows int, omissions ...string) string {
	shown, all := *w.choice, w.choice.Configurations
	each := len(ranktext.Optima(w.choice).Rows) / len(all)
	shown.Comparison = &rank.Comparison{By: w.By, Configurations: all[max(0, len(all)-max(1, rows/max(each, 1))):]}
	omissions = append(omissions, prose.OfAll(len(shown.Configurations), len(all), "configurations"))
	return ranktext.OptimaText(&shown, w.Width) + omissionNote(w.Printer, omissions...)
}

// summaryBody is the bar chart or table of a summary. If it does not show the main overheads, a sentence states them
// instead.
type summaryBody struct {
	text                        string
	isBars, isGrid, hasOverhead bool
	marksAll                    bool // it is a table with a cell for every variant
}

// bodyWriter lays out the ranking itself, as bars or as a table.
type bodyWriter struct {
	*rank.Comparison
	prose.Printer
	crossovers []rank.Crossover // a table that must omit columns keeps those next to a crossover
	choice     *rank.Choice     // nil if only conditions are swept
	vsFirst    bool             // the variants are conditions, so bars compare them with the first instead of ranking them
}

// body chooses the most detailed form that fits in room lines.
func (w *bodyWriter) body(room int) summaryBody {
	if rows, ok := w.valuesAsRows(); ok && strings.Count(rows.text, "\n") <= max(room, maxValueLines) {
		return rows
	}
	bars := summaryBody{text: w.bars(math.MaxInt), isBars: true, hasOverhead: w.columns().overhead > 0}
	switch {
	case strings.Count(bars.text, "\n") <= room || len(w.Configurations) == 0 || listsPeaks(w.Comparison):
		return bars
	case len(w.Swept) == 0:
		bars.text = w.bars(room)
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
