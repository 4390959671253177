package webexperiment

import (
	"io"

	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/experiments/outfiles"
	"interleave/experiments/search"
	"interleave/internal/base/layout"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/charts"
	"interleave/reports/render/figures"
	htmlpage "interleave/reports/render/page"
	"interleave/reports/render/senstext"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

func planSensitivity(s *spec.Spec, e weblink.Experiment) (*plan, error) {
	analysis, options, err := webform.PlanSensitivity(s, e)
	if err != nil {
		return nil, err
	}
	preview := newSearchPreview(s, e.Value("metric"), "Testing the ranking",
		"The test ranks the protocols under your settings, and then tries other values of each assumption on short runs.",
		"It confirms every reversal of the ranking on fresh seeds.")
	return &plan{preview: preview.view, run: func(execute search.Executor) (*outcome, error) {
		report, err := analysis.Run(preview.observing(execute))
		if err != nil {
			return nil, err
		}
		o := sensitivityOutcome(report)
		o.offerSearch(store.Sensitivity, s, options, outfiles.Report{
			JSON:   report.WriteJSON,
			Page:   func(w io.Writer) error { return htmlpage.WriteSensitivity(w, report) },
			Charts: func() ([]figures.File, error) { return figures.Sensitivity(report) },
		})
		o.AddText(analysis.Notes...)
		return o, nil
	}}, nil
}

func sensitivityOutcome(r *sensreport.Report) *outcome {
	o := &outcome{}
	o.AddText(senstext.Notes(r)...)
	o.Failures = partBlocks("failure", senstext.Failures(r, layout.Styler{}))
	detail := senstext.Full
	detail.Wording = webtext.Browser
	var names []seriesName
	tornadoes := charts.Tornadoes(r)
	for i := range r.Questions {
		q := &r.Questions[i]
		for _, row := range q.Ranking {
			names = append(names, nameOf(row.Protocol))
		}
		p, details := page{Title: q.Scenario}, section{Title: "Alternatives and commands", Blocks: partBlocks("heading", senstext.Parts(r, q, detail))}
		for _, c := range tornadoes {
			if c.Under == q.Scenario {
				p.Charts = append(p.Charts, figure(&c))
			}
		}
		p.Sections = []section{details}
		o.Pages = append(o.Pages, p)
	}
	o.setAnswer(senstext.Answer(r, webtext.Browser), newSeriesSet(names).byID)
	return o
}
