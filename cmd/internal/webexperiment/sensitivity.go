package webexperiment

import (
	"context"
	"io"
	"slices"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/sensitivity"
	"interleave/internal/render/sensreport"
	"interleave/reports/charts"
	"interleave/reports/figures"
	"interleave/reports/page"
	"interleave/sim/spec"
)

func planSensitivity(s *spec.Spec, e weblink.Experiment) (*plan, error) {
	runs, err := sensitivity.Expand(s)
	if err != nil {
		return nil, err
	}
	analysis, err := sensitivity.New(s, runs, sensitivity.Options{Metric: e.Value("metric"), Vary: e.Values("vary")})
	if err != nil {
		return nil, err
	}
	return &plan{notes: analysis.Notes, run: func(execute search.Executor) (*outcome, error) {
		report, err := analysis.Run(execute)
		if err != nil {
			return nil, err
		}
		return sensitivityOutcome(report), nil
	}}, nil
}

func sensitivityOutcome(r *sensreport.Report) *outcome {
	o := &outcome{
		charts:  charts.Tornadoes(r),
		notes:   r.Notes(),
		figures: func(string) ([]figures.File, error) { return figures.Sensitivity(r) },
		files: []resultFile{
			{"report.html", func(_ context.Context, w io.Writer) error { return page.WriteSensitivity(w, r) }},
			{"results.json", func(_ context.Context, w io.Writer) error { return r.WriteJSON(w) }},
		},
	}
	for _, f := range r.Failures {
		o.summary = slices.Concat(o.summary, blocks("failure", f.Verdict), blocks("command", f.Command))
	}
	detail := sensreport.Full
	detail.Wording = webtext.Browser
	for i := range r.Questions {
		q := &r.Questions[i]
		o.summary = slices.Concat(o.summary, blocks("heading", q.Scenario), blocks("text", r.Heading(q)))
		for _, s := range r.Sections(q, detail) {
			o.summary = slices.Concat(o.summary, blocks("text", s.Text), table(s.Table))
		}
		o.details = slices.Concat(o.details, blocks("heading", q.Scenario), blocks("text", q.Findings(detail)...), blocks("command", q.Command))
	}
	return o
}
