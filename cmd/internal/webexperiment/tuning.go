package webexperiment

import (
	"cmp"
	"io"

	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/experiments/outfiles"
	"interleave/experiments/search"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/charts"
	"interleave/reports/render/figures"
	htmlpage "interleave/reports/render/page"
	"interleave/reports/render/tunetext"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

func planTuning(s *spec.Spec, e weblink.Experiment) (*plan, error) {
	searches, options, err := webform.PlanTuning(s, e)
	if err != nil {
		return nil, err
	}
	preview := newSearchPreview(s, cmp.Or(e.Value("maximize"), e.Value("minimize")), "Searching for the best settings",
		"The search measures many settings on a few runs each, and repeats the promising ones.",
		"It then compares its choice with the default on fresh seeds, so that a lucky run cannot pass for a gain.")
	return &plan{maxRuns: searches.Budget(), preview: preview.view, run: func(execute search.Executor) (*outcome, error) {
		execute = preview.observing(execute)
		// The stages of a tuning only repeat its budget.
		report, err := searches.Run(func(_ string, jobs []pool.Job) ([]*reports.Result, error) { return execute("tuning", jobs) })
		if err != nil {
			return nil, err
		}
		o := tuningOutcome(report)
		o.offerSearch(store.Tuning, s, options, outfiles.Report{
			JSON:   report.WriteJSON,
			Page:   func(w io.Writer) error { return htmlpage.WriteTuning(w, report) },
			Charts: func() ([]figures.File, error) { return figures.Tuning(report) },
		})
		return o, nil
	}}, nil
}

func tuningOutcome(r *tunereport.Report) *outcome {
	o := &outcome{}
	o.AddText(tunetext.Notes(r)...)
	var names []seriesName
	for i := range r.Best {
		b := &r.Best[i]
		name := nameOf(b.Label())
		name.weak = !b.Serializable()
		names = append(names, name)
	}
	o.Failures = partBlocks("failure", tunetext.Failures(r, layout.Styler{}))
	series, exported := newSeriesSet(names), charts.Tuning(r)
	o.setAnswer(tunetext.Answer(r, webtext.Browser), series.byID)
	for i, searches := range r.Scenarios() {
		const chartsInRow = 3
		p, details := page{Title: searches[0].Scenario}, section{Title: "Effects and commands", Blocks: partBlocks("heading", tunetext.Parts(r, searches))}
		for j, c := range exported[i].Charts {
			if j < chartsInRow {
				p.Charts = append(p.Charts, figure(&c))
			} else {
				details.Charts = append(details.Charts, figure(&c))
			}
		}
		p.Sections = []section{details}
		o.Pages = append(o.Pages, p)
	}
	return o
}
