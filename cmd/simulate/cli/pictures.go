package cli

import (
	"context"
	"errors"
	"fmt"

	"interleave/internal/base/atomicfile"
	"interleave/internal/render/sequence"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// pagePictures are the parts of the HTML report that need simulations of their own. Each is optional.
type pagePictures struct {
	clients   *timeline.Clients
	sequences sequence.Examples
}

// writePictures writes what is drawn of those runs that finished, where it was asked for and any
// did. With experiment, that includes the files of the directory that keeps them.
func (a *app) writePictures(ctx context.Context, o *outputFlags, results []*reports.Result, experiment bool) error {
	results, _ = reports.Finished(results)
	if len(results) == 0 {
		return nil
	}
	var drawn pagePictures
	var err error
	if o.html != "" || experiment {
		drawn, err = a.drawForPage(ctx, results)
	} else if o.svg != "" {
		drawn.clients, err = a.drawClients(ctx, results)
	}
	if err != nil {
		return err
	}
	if o.svg != "" {
		if drawn.clients == nil {
			return errors.New("svg: nothing to draw: the run ended during warm-up")
		}
		if err := atomicfile.Write(o.svg, atomicfile.OwnPart, drawn.clients.File()); err != nil {
			return fmt.Errorf("svg: %w", err)
		}
	}
	if kinds := o.spec.Figures(); (o.figures == "" || o.charts != nil) && experiment && len(kinds) > 0 {
		a.warnOfGlyphs(results, kinds...)
	}
	if err := o.writeHTML(results, drawn, o.spec); err != nil {
		return err
	}
	if err := a.writeFigures(&o.view, results); err != nil || !experiment {
		return err
	}
	return a.writeExperiment(o, results, drawn)
}

// maxReportedSequences keeps the HTML report small.
const maxReportedSequences = 8

// drawForPage runs the simulations for the pictures of the HTML report.
func (a *app) drawForPage(ctx context.Context, results []*reports.Result) (pagePictures, error) {
	clients, err := a.drawClients(ctx, results)
	if err != nil || ctx.Err() != nil {
		return pagePictures{}, err
	}
	runs := make([]spec.Run, len(results))
	for i, r := range results {
		if runs[i], err = spec.StoredRun(r.Spec, r.Version); err != nil {
			return pagePictures{}, fmt.Errorf("read the settings of a result: %w", err)
		}
	}
	examples := spec.Examples(runs)
	shown := examples[:min(len(examples), maxReportedSequences)]
	charts, err := sim.ExplainAll(ctx, shown)
	if err != nil && ctx.Err() == nil { // an external protocol may need its own workload
		a.note("the report has no sequence charts: " + err.Error())
	}
	return pagePictures{clients, sequence.Examples{Charts: charts, Omitted: len(examples) - len(shown)}}, nil
}

// drawClients makes the picture of what the clients did in a comparison. It has the beginnings of
// some of the runs made again, with a recorder: that costs less than recording all.
func (a *app) drawClients(ctx context.Context, results []*reports.Result) (*timeline.Clients, error) {
	plan := timeline.NewPlan(reports.NewOverview(results))
	if plan == nil || ctx.Err() != nil {
		return nil, nil
	}
	var kept []*timeline.Stretch
	for _, r := range plan.Runs {
		run, err := spec.StoredRun(r.Spec, r.Version)
		if err != nil {
			return nil, fmt.Errorf("read the settings of a result: %w", err)
		}
		s := plan.Stretch()
		if _, err := a.watch(ctx, run, s); err != nil {
			return nil, err
		}
		kept = append(kept, s)
	}
	return plan.Picture(kept), nil
}
