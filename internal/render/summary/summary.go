package summary

import (
	"io"
	"math"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
)

// answerLines is what the answer takes at most, unless runs fail, protocols have settings of their own or
// many notes must be shown: one screen.
const answerLines = 24

// leastBodyLines is the room that the comparison keeps however many remarks there are: eight rows.
const leastBodyLines = 12

// WriteAnswer is the function WriteAnswer with this ranking.
func Write(w io.Writer, by rank.By, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	all := newScreen(rank.Compare(by, result.Printable(results)), prose.For(w, width))
	if all.Faulted() && by.Default() {
		_, err := io.WriteString(w, all.faultSummary())
		return err
	}
	a := newScreen(all.Applicable(), all.Printer)
	form := &bodyWriter{a.Comparison, a.Printer, a.Crossovers()}
	heading, failures := all.heading()+all.rankingHeading(a.Comparison), all.failures()
	findings := a.Sentences(append(ranktext.Crossovers(a.Comparison, form.crossings), ranktext.Caveats(a.Comparison)...))
	remarks := func(level detail) string { return prose.Sections(findings, a.remarks(failures == "", level)) }
	body := form.body(max(leastBodyLines, answerLines-strings.Count(heading+remarks(briefAll), "\n")-2)) // blank lines
	sentences := ranktext.ClassStarvation(a.Comparison)
	if !body.hasRanking && ranktext.WithoutRanking(a.Comparison) == "" {
		sentences = append(sentences, ranktext.Headline(a.Comparison)...)
	}
	if !body.hasOverhead {
		sentences = append(sentences, ranktext.Overheads(a.Comparison)...)
	}
	// To fit the screen, shorten the remarks first, then the headline.
	level := fullDetail
	for strings.Count(prose.Sections(heading, a.Sentences(sentences), body.text, remarks(level)), "\n") > answerLines {
		if level < briefAll {
			level++
			continue
		}
		if len(sentences) == 0 {
			break
		}
		sentences, level = sentences[:len(sentences)-1], fullDetail
	}
	_, err := io.WriteString(w, prose.Sections(heading, failures, a.Sentences(sentences), body.text, ranktext.OwnSettingLines(a.Comparison, a.Width), remarks(level)))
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
	*rank.Comparison
	prose.Printer
	crossings []rank.Crossover // a table that omits columns keeps those around these
}

// body chooses the most detailed form that fits in room lines.
func (a *bodyWriter) body(room int) summaryBody {
	bars := summaryBody{a.bars(math.MaxInt), true, a.columns().overhead > 0}
	switch {
	case strings.Count(bars.text, "\n") <= room || len(a.Configurations) == 0:
		return bars
	case len(a.Swept) == 0:
		bars.text = a.bars(room)
		return bars
	case len(a.Swept) == 1:
		return a.table(room)
	case len(a.Swept) == 2:
		return summaryBody{text: a.crossTable(room)}
	default:
		return summaryBody{text: a.count(), hasRanking: ranktext.Peaks(a.Comparison) == nil}
	}
}
