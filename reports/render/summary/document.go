package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// Document is the first screen of a comparison, with everything decided: which sentence answers it, which tables show it,
// which rows and columns these have, and which findings qualify it.
//
// A document is made for one Medium. Every medium draws the Answer, so whatever all readers must see belongs there. Beyond
// that, a page has charts and long sections, whereas a terminal must make do with a few more lines.
type Document struct {
	answer.Answer
	Failures string // describes each failed or interrupted run, in lines that are already wrapped

	// Only a page has this.
	Details Details

	// Only a terminal has these.
	Passed  string        // names the checks that all runs passed, or is "" unless they did
	Scope   []string      // says by which metric and under which faults the runs are ranked, unless that is the default
	Parts   []answer.Part // explain the rows of the tables
	Starved answer.Part   // names the requests that starved
	Hints   string        // names the flags and commands that show more, in lines that are already wrapped
}

// Medium is the output for which a document is made.
type Medium struct {
	prose.Printer
	page bool
}

// Terminal returns the medium of a command's summary.
func Terminal(p prose.Printer) Medium { return Medium{Printer: p} }

// Page returns the medium of the HTML report and the web UI. wording names the settings, as flags if it is nil.
func Page(wording message.Renderer) Medium {
	return Medium{Printer: prose.Printer{Width: layout.ScreenWidth, Wording: wording}, page: true}
}

// builder fills a document.
type builder struct {
	Document
	Medium
	view *rank.View
	// all has every run. It names rows and configurations in the same way for every medium, whatever the view has on its axis.
	all *rank.Comparison
	// judged has the runs that compete, which are all but the predictions of measurements.
	judged *rank.Comparison
	// model has the predictions. It is nil unless the runs are pairs of a measurement and its prediction.
	model *rank.Comparison
}

// Build returns the document of a comparison.
func Build(v *rank.View, m Medium) *Document {
	runs := slices.Concat(v.Results, v.Interrupted)
	b := &builder{Medium: m, view: v, all: rank.Compare(v.By, runs)}
	b.judged = b.all
	// A terminal lists the predictions of node failures, as of etcd, as ordinary rows of the table of faults.
	_, predicted := runset.Paired(runs)
	paired := predicted != nil && (m.page || !slices.ContainsFunc(runs, (*result.Result).HadFailures))
	if paired {
		b.model = rank.Compare(v.By, predicted)
	}
	if judged := runset.WithoutPredictions(runs); len(judged) < len(runs) && (paired || m.page) {
		b.judged = rank.Compare(v.By, judged)
	}
	if m.page {
		b.fillPage()
	} else {
		b.fillTerminal()
	}
	return &b.Document
}

// fillPage makes the first screen of a page, which has one sentence and one table or map.
func (b *builder) fillPage() {
	c := b.view.Comparison
	if b.judged != b.all {
		c = b.judged
	}
	b.Facts = facts(b.judged)
	b.Failures = failures(b.all, b.Printer)
	if len(c.Configurations) == 0 {
		b.Sentence = "No run has finished."
		b.Details = b.details(b.findings())
		return
	}
	sentences, s := conclusionOf(c), b.pageSheet(c)
	b.Sentence = b.withMedianError(sentences[0])
	if b.Mapped = hasMap(s.Comparison); b.Mapped {
		b.Tables = s.besideMap()
	} else {
		b.Tables = []answer.Table{s.pageTable()}
	}
	if phases := rankPhases(c); phases != nil {
		b.Sentence = strings.TrimSpace(b.Sentence + " " + phases.sentence())
		b.Tables = append(b.Tables, phases.table(b.Medium))
	}
	if !s.hasFewRows() && s.others != nil {
		b.TradeOff = ranktext.TradeOff(s.Conclusion(), s.others)
	}

	found := b.findings(s.caveats()...)
	b.Details = b.details(found)
	critical, warnings := found.Sentences(finding.Warning)
	b.Caveats = slices.Concat(unbracketedOptima(c), sentences[1:], starvedClass(c), warnings)
	b.Sentence = label.CapitalsIn(b.view.Results, b.Sentence)[0]
	b.Critical = label.CapitalsIn(b.view.Results, critical...)
	b.Caveats = label.CapitalsIn(b.view.Results, b.Caveats...)
}

// fillTerminal fits one screen, unless there are many protocols, measurements, peaks or failures, or many findings.
func (b *builder) fillTerminal() {
	c, found := b.judged, b.findings()
	if b.model == nil { // Each measurement has its row, even if it is a baseline.
		c = rankedPart(c)
	}
	critical, warnings := found.Lines(finding.Warning)
	b.Facts, b.Passed = settingsLine(b.judged, b.hasFaultTable())
	b.Critical = critical
	b.Scope = scope(b.judged)
	b.Tables = b.classTables(c)
	if phases := rankPhases(c); phases != nil {
		b.Tables = slices.Insert(b.Tables, 0, phases.table(b.Medium))
	}
	b.Starved = victims(c)
	b.Caveats = slices.Concat(b.furtherResults(c), warnings)
	b.Hints = b.flagsForMore(c)

	b.addRanking(c)

	// The rest takes no room from the ranking. In particular, run and report suggest different commands, and must still
	// show the same table.
	b.Failures = failures(b.all, b.Printer)
	b.Parts = append(b.Parts, b.ownSettings())
	b.Hints = b.baselineAdvice() + b.Hints + b.rerunAdvice(found)
}

// hasFaultTable reports whether a terminal has the table of faults in place of the ranking.
func (b *builder) hasFaultTable() bool { return b.judged.JudgedByFaults() && b.model == nil }

// rankedPart leaves out the runs without faults if they serve only as baselines.
func rankedPart(c *rank.Comparison) *rank.Comparison {
	if c.JudgedByFaults() {
		return c.OnlyFaulted()
	}
	return c.Applicable()
}

// findings returns those that the document states. It has other places for the failed runs and the weaker rows.
func (b *builder) findings(more ...finding.Caveat) findings.List {
	found := findings.Writer{Wording: b.Wording}.Of(b.all, more...).Beside(finding.Failed)
	if slices.ContainsFunc(b.all.Rows(), func(v rank.Variant) bool { return v.Serializable() }) { // Otherwise they compete with each other.
		found = found.Beside(finding.Weaker)
	}
	return found
}
