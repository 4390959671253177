package cli

import (
	"context"
	"fmt"
	"io"

	"interleave/internal/base/note"
	"interleave/internal/render/sequence"
	"interleave/reports"
	"interleave/reports/page"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// pagePictures are the parts of the HTML report that need additional simulations. Each field is optional.
type pagePictures struct {
	clients   *timeline.Clients
	sequences sequence.Examples
}

// maxReportedSequences limits the number of sequence charts, to keep the HTML report small.
const maxReportedSequences = 8

// drawPagePictures runs the simulations for the pictures of the HTML report.
func drawPagePictures(ctx context.Context, e *executor, results []*reports.Result) (pagePictures, error) {
	clients, err := drawClientTimeline(ctx, e, results)
	if err != nil || ctx.Err() != nil {
		return pagePictures{}, err
	}
	runs, err := runsOfResults(results)
	if err != nil {
		return pagePictures{}, err
	}
	examples := spec.Examples(runs)
	shown := examples[:min(len(examples), maxReportedSequences)]
	charts, err := sim.ExplainAll(ctx, shown)
	if err != nil && ctx.Err() == nil { // An external protocol may work only with its own workload.
		e.env.note("the report has no sequence charts: " + err.Error())
	}
	return pagePictures{clients, sequence.Examples{Charts: charts, Omitted: len(examples) - len(shown)}}, nil
}

// drawClientTimeline draws what the clients did in a comparison. It replays the beginning of a few
// runs, which is cheaper than recording every run. It returns nil if there is nothing to draw.
func drawClientTimeline(ctx context.Context, e *executor, results []*reports.Result) (*timeline.Clients, error) {
	plan := timeline.NewPlan(reports.NewOverview(results))
	if plan == nil || ctx.Err() != nil {
		return nil, nil
	}
	runs, err := runsOfResults(plan.Runs)
	if err != nil {
		return nil, err
	}
	stretches := make([]*timeline.Stretch, len(runs))
	for i, run := range runs {
		if _, inexact := note.Find(plan.Runs[i].TypedNotes(), note.ModelInexact); inexact {
			run.Replication = "raft" // A replay cannot start again on the library, as the run did.
		}
		stretches[i] = plan.Stretch()
		if _, err := e.replay(ctx, run, stretches[i]); err != nil {
			return nil, err
		}
	}
	return plan.Picture(stretches), nil
}

// runsOfResults returns the settings that each result was produced with.
func runsOfResults(results []*reports.Result) ([]spec.Run, error) {
	runs := make([]spec.Run, len(results))
	for i, r := range results {
		var err error
		if runs[i], err = spec.StoredRun(r.Spec, r.Version); err != nil {
			return nil, fmt.Errorf("read the settings of a result: %w", err)
		}
	}
	return runs, nil
}

// writePage writes the HTML report, with the question, the source and the table rows that s names.
func writePage(w io.Writer, s *spec.Spec, results []*reports.Result, pictures pagePictures, by reports.Ranking) error {
	about := page.About{Question: s.Get("question"), Source: s.Get("source")}
	return page.WriteWith(w, results, pictures.clients, about, by, s.Rows(), pictures.sequences)
}
