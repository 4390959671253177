package webexperiment

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/tune"
	"interleave/internal/render/tunereport"
	"interleave/reports/charts"
	"interleave/reports/figures"
	"interleave/reports/page"
	"interleave/sim/spec"
)

func planTuning(s *spec.Spec, e weblink.Experiment) (*plan, error) {
	options := tune.Options{
		Maximize: e.Value("maximize"), Minimize: e.Value("minimize"), SubjectTo: e.Values("subject-to"), Vary: e.Values("vary"),
		Budget: tune.DefaultBudget,
	}
	if text := e.Value("budget"); text != "" {
		var err error
		if options.Budget, err = strconv.Atoi(text); err != nil || options.Budget > weblink.MaxRuns {
			return nil, fmt.Errorf("budget: %q is not allowed: want a number of runs up to %d", text, weblink.MaxRuns)
		}
	}
	runs, err := tune.Expand(s)
	if err != nil {
		return nil, err
	}
	searches, err := tune.New(s, runs, options)
	if err != nil {
		return nil, err
	}
	return &plan{maxRuns: searches.Budget(), run: func(execute search.Executor) (*outcome, error) {
		report, err := searches.Run(execute)
		if err != nil {
			return nil, err
		}
		return tuningOutcome(report), nil
	}}, nil
}

func tuningOutcome(r *tunereport.Report) *outcome {
	o := &outcome{
		summary: blocks("heading", r.Title()),
		notes:   r.Notes(),
		figures: func(string) ([]figures.File, error) { return figures.Tuning(r) },
		files: []resultFile{
			{"report.html", func(_ context.Context, w io.Writer) error { return page.WriteTuning(w, r) }},
			{"results.json", func(_ context.Context, w io.Writer) error { return r.WriteJSON(w) }},
		},
	}
	for _, g := range charts.Tuning(r) {
		o.charts = append(o.charts, g.Charts...)
	}
	for _, searches := range r.Scenarios() {
		scenario := searches[0].Scenario
		o.summary = slices.Concat(o.summary, blocks("heading", scenario), table(r.Summary(searches, layout.Styler{})), blocks("text", r.Lead(scenario)))
		for _, b := range searches {
			o.summary = slices.Concat(o.summary, blocks("heading", b.Name()), blocks("text", webtext.Browser.RenderAll(r.Findings(b))...), table(r.Details(b)))
			if len(b.Failures) > 0 {
				o.summary = slices.Concat(o.summary, blocks("failure", b.FailureText()), blocks("command", b.Failures[0].Command))
			}
			o.details = slices.Concat(o.details, blocks("heading", b.Name()+" "+scenario), blocks("text", b.Search()), blocks("command", b.Command))
		}
	}
	return o
}
