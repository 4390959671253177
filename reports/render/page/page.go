// Package page writes a comparison as a self-contained HTML page, which loads nothing from the network.
// The charts are inline SVG, each with a table of its data. The page is fully readable without its
// script, which adds pointer and keyboard interaction.
//
// Equal results give equal bytes.
package page

import (
	"cmp"
	"html/template"
	"io"
	"strings"

	"interleave/reports"
	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
	"interleave/reports/render/overview"
	"interleave/reports/render/sequence"
	"interleave/reports/render/summary"
	"interleave/reports/timeline"
)

// About holds the question that a comparison answers, and the source of the comparison. If Question is empty, the
// page has a default title.
type About struct{ Question, Source string }

// Write writes the page for one or more results. clients is the timeline, or nil.
func Write(w io.Writer, results []*reports.Result, clients *timeline.Clients, about About) error {
	return WriteRanked(w, results, clients, about, overview.Ranking{})
}

// WriteRanked is like Write, but ranks the protocols by the given metric. The first chart of the page shows that
// metric.
func WriteRanked(w io.Writer, results []*reports.Result, clients *timeline.Clients, about About, by overview.Ranking) error {
	return WriteWith(w, results, clients, about, by, sequence.Examples{})
}

// WriteWith is like WriteRanked, with a section for the sequence charts in examples.
func WriteWith(w io.Writer, results []*reports.Result, clients *timeline.Clients, about About, by overview.Ranking, examples sequence.Examples) error {
	overview := by.ChartOverview(results)
	document := summary.Build(overview.View, summary.Page(nil))
	r := newReport(charts.New(overview), document.Details, results)
	p := frame.Page{
		Title: cmp.Or(about.Question, "Interleave: protocol comparison"), Answer: document.Answer,
		Failures: document.Failures, Markers: map[string]template.HTML{},
	}
	needsLegend := overview.View.Axis.Setting != "" || overview.View.Faulted() || r.ShowsPhases() || overview.View.HasPeak() // Bars have labels.
	var unexplained []charts.Sample                                                                                          // The table is the legend of the series that it has.
	for i, protocol := range r.Protocols {
		p.Markers[protocol.Name] = marker(r.Sample(i))
		if needsLegend && !p.Answer.Shows(protocol.Name) {
			unexplained = append(unexplained, r.Sample(i))
		}
		if len(r.Protocols) > 1 {
			p.Picks = append(p.Picks, frame.Pick{Class: strings.Fields(charts.Tag(i))[1], Label: sample(r.Sample(i))})
		}
	}
	p.Charts = r.takeOpening() + legend(unexplained)
	winners := frame.Section{Title: "Who wins where", Body: maps(r.Maps(), p.Answer.Mapped)}
	if p.Answer.Mapped {
		p.Map, winners.Body = winners.Body, ""
	}
	p.Sections = []frame.Section{
		r.causes(), winners, r.namedTables(), r.predictions(), r.classes(), r.metrics(), r.availability(), r.peaks(), r.loadCurves(), r.starvation(),
		r.distributions(), r.breakdown(), r.reasons(), r.keys(), r.overTime(), r.zones(),
		clientTimelines(clients), sequences(examples), r.notes(about.Source), r.commands(),
	}
	return p.Write(w)
}
