// Package htmlreport writes the HTML report of a sweep, and runs the additional simulations that its pictures need.
// The command line and the web UI share it, so that they write the same report.
package htmlreport

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/finding"
	"interleave/reports/render/overview"
	"interleave/reports/render/page"
	"interleave/reports/render/sequence"
	"interleave/reports/result/note"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// Pictures are the parts of the report that need additional simulations. Each field is optional.
type Pictures struct {
	Clients   *timeline.Clients
	sequences sequence.Examples
}

// Replay repeats a run until keeper needs no more of its transaction attempts.
type Replay func(ctx context.Context, run spec.Run, keeper timeline.Keeper) (*reports.Result, error)

// maxSequences limits the number of sequence charts, to keep the report small.
const maxSequences = 8

// DrawPictures runs the simulations for the pictures. It calls warn if it has to leave out the sequence charts.
func DrawPictures(ctx context.Context, replay Replay, results []*reports.Result, warn func(string)) (Pictures, error) {
	clients, err := DrawClients(ctx, replay, results)
	if err != nil || ctx.Err() != nil {
		return Pictures{}, err
	}
	runs, err := runsOf(results)
	if err != nil {
		return Pictures{}, err
	}
	examples := spec.Examples(runs)
	shown := examples[:min(len(examples), maxSequences)]
	charts, err := sim.ExplainAll(ctx, shown)
	if err != nil && ctx.Err() == nil { // An external protocol may work only with its own workload.
		warn("the report has no sequence charts: " + err.Error())
	}
	return Pictures{clients, sequence.Examples{Charts: charts, Omitted: len(examples) - len(shown)}}, nil
}

// DrawClients draws what the clients did in a comparison. It replays the beginning of a few
// runs, which is cheaper than recording every run. It returns nil if there is nothing to draw.
func DrawClients(ctx context.Context, replay Replay, results []*reports.Result) (*timeline.Clients, error) {
	plan := timeline.NewPlan(overview.Ranking{}.ChartOverview(results))
	if plan == nil || ctx.Err() != nil {
		return nil, nil
	}
	runs, err := runsOf(plan.Runs)
	if err != nil {
		return nil, err
	}
	stretches := make([]*timeline.Stretch, len(runs))
	for i, run := range runs {
		if _, inexact := note.Find(plan.Runs[i].NoteDetails, finding.ModelInexact); inexact {
			run.Replication = "raft" // value: a replay cannot start again on the library, as the run did
		}
		stretches[i] = plan.Stretch()
		if _, err := replay(ctx, run, stretches[i]); err != nil {
			return nil, err
		}
	}
	return plan.Picture(stretches), nil
}

// runsOf returns the settings that each result was produced with.
func runsOf(results []*reports.Result) ([]spec.Run, error) {
	runs := make([]spec.Run, len(results))
	for i, r := range results {
		var err error
		if runs[i], err = spec.StoredRun(r.Spec, r.Version); err != nil {
			return nil, fmt.Errorf("read the settings of a result: %w", err)
		}
	}
	return runs, nil
}

// Layout returns the layout of the charts that a spec asks for.
func Layout(s *spec.Spec) dimension.Layout {
	l := dimension.Layout{X: s.Get("x"), Panels: s.Get("panels"), RelativeTo: s.Get("relative-to"), YScale: dimension.Scale(s.Get("y-scale"))}
	l.WidthMM, _ = strconv.ParseFloat(strings.TrimSuffix(s.Get("figure-width"), "mm"), 64) // The spec has checked it.
	return l
}

// Write writes the report, with the question, the source and the layout that s names.
func Write(w io.Writer, s *spec.Spec, results []*reports.Result, pictures Pictures, by overview.Ranking) error {
	return WritePart(w, s, results, pictures, by, search.Part{})
}

// WritePart is like Write for the results of one part of a sweep, which the heading then names.
func WritePart(w io.Writer, s *spec.Spec, results []*reports.Result, pictures Pictures, by overview.Ranking, part search.Part) error {
	about := page.About{Question: s.Get("question"), Source: s.Get("source")}
	if part.Count > 0 {
		about.Question = fmt.Sprintf("Only part %v of the runs: %s", part, cmp.Or(about.Question, "protocol comparison"))
	}
	return page.WriteWith(w, results, pictures.Clients, about, by.WithLayout(Layout(s)), pictures.sequences)
}
