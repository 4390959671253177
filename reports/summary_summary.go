package reports

import (
	"io"
	"math"
	"strings"
)

// answerLines is what the answer takes at most, unless runs fail, protocols have settings of their own or
// many notes must be shown: one screen.
const answerLines = 24

// leastBodyLines is the room that the comparison keeps however many remarks there are: eight rows.
const leastBodyLines = 12

// WriteAnswer is the function WriteAnswer with this ranking.
func writeSummary(w io.Writer, by rankBy, results []*Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	all := newScreen(newAnswer(by, printable(results)), printerFor(w, width))
	if all.faulted() && by.Default() {
		_, err := io.WriteString(w, all.faultSummary())
		return err
	}
	a := newScreen(all.applicable(), all.printer)
	form := &bodyWriter{a.answer, a.printer, a.crossovers()}
	heading, failures := all.heading()+all.rankingHeading(a.answer), all.failures()
	findings := a.prose(append(crossoverSentences(a.answer, form.crossings), rankingCaveats(a.answer)...))
	remarks := func(level detail) string { return sections(findings, a.remarks(failures == "", level)) }
	body := form.body(max(leastBodyLines, answerLines-strings.Count(heading+remarks(briefAll), "\n")-2)) // blank lines
	sentences := classStarvation(a.answer)
	if !body.hasRanking && unrivalled(a.answer) == "" {
		sentences = append(sentences, rankingSentences(a.answer)...)
	}
	if !body.hasOverhead {
		sentences = append(sentences, overheads(a.answer)...)
	}
	// To fit the screen, shorten the remarks first, then the headline.
	level := fullDetail
	for strings.Count(sections(heading, a.prose(sentences), body.text, remarks(level)), "\n") > answerLines {
		if level < briefAll {
			level++
			continue
		}
		if len(sentences) == 0 {
			break
		}
		sentences, level = sentences[:len(sentences)-1], fullDetail
	}
	_, err := io.WriteString(w, sections(heading, failures, a.prose(sentences), body.text, ownSettingLines(a.answer, a.width), remarks(level)))
	return err
}

// detail is how much the remarks below the comparison say.
type detail int

const (
	fullDetail  detail = iota
	briefChecks        // the heading names them
	briefStarvation
	briefAll
)

// summaryBody is the comparison itself. What it does not show goes in the headline.
type summaryBody struct {
	text                    string
	hasRanking, hasOverhead bool
}

// bodyWriter lays out the ranking itself, as bars or as a table.
type bodyWriter struct {
	*answer
	printer
	crossings []crossover // a table that omits columns keeps those around these
}

// body chooses the most detailed form that fits in room lines.
func (a *bodyWriter) body(room int) summaryBody {
	bars := summaryBody{a.bars(math.MaxInt), true, a.columns().overhead > 0}
	switch {
	case strings.Count(bars.text, "\n") <= room || len(a.scenes) == 0:
		return bars
	case len(a.heads) == 0:
		bars.text = a.bars(room)
		return bars
	case len(a.heads) == 1:
		return a.table(room)
	case len(a.heads) == 2:
		return summaryBody{text: a.crossTable(room)}
	default:
		return summaryBody{text: a.count(), hasRanking: peakSentences(a.answer) == nil}
	}
}
