package webexperiment

import (
	"io"
	"slices"

	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/sensreport"
	"interleave/internal/experiment/outfiles"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/store"
	"interleave/internal/render/senstext"
	"interleave/reports/charts"
	"interleave/reports/figures"
	htmlpage "interleave/reports/page"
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
	for _, f := range r.Failures {
		o.Failures = slices.Concat(o.Failures, blocks("failure", "A run failed a check, with the verdict "+f.Verdict+":"), blocks("command", f.Command))
	}
	detail := senstext.Full
	detail.Wording = webtext.Browser
	var names []seriesName
	tornadoes := charts.Tornadoes(r)
	for i := range r.Questions {
		q := &r.Questions[i]
		for _, row := range q.Ranking {
			names = append(names, nameOf(row.Protocol))
		}
		p, details := page{Title: q.Scenario}, section{Title: "Alternatives and commands"}
		for _, c := range tornadoes {
			if c.Under == q.Scenario {
				p.Charts = append(p.Charts, figure(&c))
			}
		}
		for _, s := range senstext.Sections(r, q, detail) {
			details.Blocks = slices.Concat(details.Blocks, blocks("text", s.Text), table(s.Table))
		}
		details.Blocks = slices.Concat(details.Blocks, table(senstext.Findings(q, detail)), blocks("text", senstext.ReproductionAdvice), blocks("command", q.Command))
		p.Sections = []section{details}
		o.Pages = append(o.Pages, p)
	}
	o.setAnswer(senstext.Answer(r, webtext.Browser), newSeriesSet(names).byID)
	return o
}
