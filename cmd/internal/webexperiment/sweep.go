package webexperiment

import (
	"context"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"interleave/cmd/internal/weblink"
	"interleave/experiments/followup"
	"interleave/experiments/htmlreport"
	"interleave/experiments/outfiles"
	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/render/charts"
	"interleave/reports/render/export"
	"interleave/reports/render/figures"
	"interleave/reports/render/overview"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// planSweep plans the experiment of simulate run.
func planSweep(s *spec.Spec, e weblink.Experiment) (*plan, error) {
	s.MaxRuns = weblink.MaxRuns
	runs, err := s.Expand()
	if err != nil {
		return nil, err
	}
	var modes pool.Chooser = pool.ChooseModes(runs)
	if s.HasAutoSeeds() {
		modes = &pool.SearchModes{}
	}
	jobsOf := func(runs []spec.Run) []pool.Job {
		jobs := pool.NewJobs(runs)
		for i := range jobs {
			if s.Texts("replication") == nil {
				jobs[i].Mode = modes.Of(&runs[i])
			}
		}
		return jobs
	}
	timelines := newTimelineLinks(s, runs)
	previewer, err := newPreviewer(s, runs, timelines)
	if err != nil {
		return nil, err
	}
	all, results := runs, []*reports.Result(nil) // with any added seeds, once run has returned
	outcomeOf := func(results []*reports.Result, explains bool) *outcome {
		o := sweepOutcome(s, store.NameRows(s, results), timelines, explains)
		o.selectMap(e.Value("metric"), results)
		return o
	}
	p := &plan{maxRuns: len(runs), preview: previewer.view, run: func(execute search.Executor) (_ *outcome, err error) {
		results, err = execute("", jobsOf(runs))
		if err == nil && s.MayAddSeeds(runs) {
			previewer.first = results
			all, results, err = followup.ForRanking(s, runs, results, func(more []spec.Run) ([]*reports.Result, error) {
				return execute("adding seeds where the winner is open", jobsOf(more))
			})
		}
		if err != nil {
			return nil, err
		}
		return outcomeOf(results, false), nil
	}}
	p.explain = func(execute search.Executor) (*outcome, []*reports.Result, error) {
		followed, err := runControls(s, all, results, execute)
		return outcomeOf(followed, true), followed, err
	}
	if s.HasAutoSeeds() || slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak }) {
		p.maxRuns = 0
	}
	return p, nil
}

func rankingOf(s *spec.Spec) overview.Ranking {
	return overview.Ranking{}.WithLayout(htmlreport.Layout(s))
}

func sweepOutcome(s *spec.Spec, results []*reports.Result, timelines *timelineLinks, explains bool) *outcome {
	timelines.record(results)
	by := rankingOf(s)
	set := charts.New(by.ChartOverview(results))
	exported := set.All()
	o := &outcome{view: *comparisonView(results, exported, timelines, set.Maps()...)}
	if explains {
		o.Why = explanationOf(results, exported)
	}
	o.figures = func(name string) ([]figures.File, error) {
		for i := range exported {
			if exported[i].FileName() == strings.TrimSuffix(name, path.Ext(name)) {
				return figures.RankedFiles(results, by, exported[i].Kind)
			}
		}
		return nil, nil
	}
	drawPictures := func(ctx context.Context) (htmlreport.Pictures, error) {
		return htmlreport.DrawPictures(ctx, replay, results, func(string) {}) // Built-in protocols cause no warning.
	}
	o.derived = func(ctx context.Context, _ outfiles.Request, _ string) (map[string]string, error) {
		pictures, err := drawPictures(ctx)
		if err != nil {
			return nil, err
		}
		return outfiles.Sweep(s, results, pictures)
	}
	o.offer(store.ReportFile, "HTML report", func(ctx context.Context, w io.Writer) error {
		pictures, err := drawPictures(ctx)
		if err != nil {
			return err
		}
		return htmlreport.Write(w, s, results, pictures, overview.Ranking{})
	})
	o.offer(store.RunsFile, "One row for each run (CSV)", func(_ context.Context, w io.Writer) error { return export.WriteWideCSV(w, results) })
	o.offer(store.DataFile, "All data (CSV)", func(_ context.Context, w io.Writer) error { return reports.WriteCSV(w, results) })
	o.offer(store.SpecFile, "Spec file", func(_ context.Context, w io.Writer) error {
		_, err := io.WriteString(w, s.YAML())
		return err
	})
	return o
}

// replay implements htmlreport.Replay.
func replay(ctx context.Context, run spec.Run, keeper timeline.Keeper) (*reports.Result, error) {
	run.Check = false
	result, err := sim.Run(ctx, run, sim.Options{Timeline: timeline.New(keeper)})
	if errors.Is(err, sim.ErrInterrupted) { // The keeper has enough.
		err = nil
	}
	return result, err
}
