package webexperiment

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/experiment/htmlreport"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/store"
	"interleave/internal/render/runtext"
	"interleave/internal/render/summary"
	"interleave/reports"
	"interleave/reports/charts"
	"interleave/reports/figures"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// chartKinds are the charts of a sweep that the page offers. The HTML report has the others.
var chartKinds = []string{"throughput", "aborts", "latency", "starvation"}

// sweep is the experiment of simulate run.
type sweep struct{ spec *spec.Spec }

func planSweep(s *spec.Spec, _ weblink.Experiment) (*plan, error) {
	s.MaxRuns = weblink.MaxRuns
	runs, err := s.Expand()
	if err != nil {
		return nil, err
	}
	jobs := pool.NewJobs(runs)
	if s.Texts("replication") == nil {
		modes := pool.ChooseModes(runs)
		for i := range jobs {
			jobs[i].Mode = modes.Of(&runs[i])
		}
	}
	sw := &sweep{s}
	return &plan{maxRuns: len(runs), preview: sw.preview, run: func(execute search.Executor) (*outcome, error) {
		results, err := execute("", jobs)
		if err != nil {
			return nil, err
		}
		return sw.outcome(results), nil
	}}, nil
}

// bySeed returns the indexes of jobs, ordered by seed, so that a chart has all its points early.
func bySeed(jobs []pool.Job) []int {
	order := make([]int, len(jobs))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(jobs[a].Spec.Seed, jobs[b].Spec.Seed) })
	return order
}

// preview draws the finished runs. It waits for a second configuration, because a single one is drawn as bars.
func (s *sweep) preview(results []*reports.Result) *outcome {
	finished := slices.DeleteFunc(slices.Clone(results), func(r *reports.Result) bool { return r == nil })
	if len(finished) == 0 {
		return nil
	}
	overview := reports.NewOverview(finished)
	if len(overview.Scenes) < 2 {
		return nil
	}
	return drawSweep(overview, results, namer(finished))
}

// namer returns a function that names a run by the settings that distinguish it from the other results.
func namer(results []*reports.Result) func(*reports.Result) string {
	return (&runtext.Writer{Set: runset.New(results)}).Name
}

// drawSweep returns an outcome that has only charts. results has an element for each run of the sweep.
func drawSweep(overview *reports.Overview, results []*reports.Result, name func(*reports.Result) string) *outcome {
	o := &outcome{charts: slices.DeleteFunc(charts.New(overview).All(), func(c charts.Chart) bool { return !slices.Contains(chartKinds, c.Kind) })}
	o.points = func(c *charts.Chart) (points []point) {
		for _, row := range c.Data.Rows {
			// A row ends with its mean and the half-width of its confidence interval. Without a mean, it has no marker.
			if row.Cells[len(row.Cells)-2].Raw != "" {
				points = append(points, point{row.Class, slices.Index(results, row.Runs[0]), name(row.Runs[0])})
			}
		}
		return points
	}
	return o
}

func (s *sweep) outcome(results []*reports.Result) *outcome {
	o := drawSweep(reports.NewOverview(results), results, namer(results))
	text := summary.Narrate(rank.Compare(rank.By{}, results), results, webtext.Browser)
	o.summary = slices.Concat(blocks("text", text.Settings), blocks("failure", text.Failures), blocks("text", text.Headline...))
	o.details = blocks("text", slices.Concat([]string{text.Passed}, text.OwnSettings, text.Placements, text.Starved)...)
	o.results = results
	o.figures = func(kind string) ([]figures.File, error) { return figures.Files(results, kind) }
	o.files = []resultFile{
		{store.ReportFile, func(ctx context.Context, w io.Writer) error {
			pictures, err := htmlreport.DrawPictures(ctx, replay, results, func(string) {}) // Built-in protocols cause no warning.
			if err != nil {
				return err
			}
			return htmlreport.Write(w, s.spec, results, pictures, reports.Ranking{})
		}},
		{store.DataFile, func(_ context.Context, w io.Writer) error { return reports.WriteCSV(w, results) }},
		{store.SpecFile, func(_ context.Context, w io.Writer) error {
			_, err := io.WriteString(w, s.spec.YAML())
			return err
		}},
	}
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
