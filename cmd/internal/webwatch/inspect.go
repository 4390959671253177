package webwatch

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/course/conflict"
	"interleave/sim"
	"interleave/txnproto/history"
)

type conflictParams struct {
	runParams
	// From and Span are the period that the timeline shows.
	From  time.Duration   `json:"from"`
	Span  time.Duration   `json:"span"`
	Place *conflict.Place `json:"place,omitempty"` // nil leaves the choice of a conflict open
}

// zoom narrows the period to the surroundings of the place. The timeline of a whole run has too many attempts to record them all.
func (p *conflictParams) zoom() {
	at := p.From + time.Duration(p.Place.X*float64(p.Span))
	p.Span = max(p.Span/10, 1)
	p.From = max(at-p.Span/2, 0)
	p.Place = &conflict.Place{X: float64(at-p.From) / float64(p.Span), Y: p.Place.Y}
}

// findConflicts repeats the start of a run, and returns the conflicts that inspect chooses from.
func findConflicts(ctx context.Context, params conflictParams) (*conflict.Candidates, error) {
	o, err := openRun(params.Link, params.Run)
	if err != nil {
		return nil, err
	}
	if err := conflict.Check(&o.runs[params.Run]); err != nil {
		return nil, err
	}
	if params.Place != nil && o.horizon() > 0 {
		params.zoom()
	}
	r, err := timelines.Replay(ctx, &o.runs[params.Run], params.From, params.Span)
	if err != nil {
		return nil, err
	}
	return conflict.Find(r.Run, &r.Stretch, params.Place)
}

// inspect returns the link of a schedule that shows a conflict of a run.
func inspect(ctx context.Context, params conflictParams, _ webapi.Progress) (*linkParams, error) {
	found, err := findConflicts(ctx, params)
	if err != nil {
		return nil, err
	}
	r, err := conflict.Reproduce(found)
	if err != nil {
		return nil, err
	}
	return &linkParams{weblink.Format([]weblink.Field{
		{Name: "view", Value: "schedule"},
		{Name: "schedule", Value: r.Schedule},
		{Name: "protocol", Value: found.Protocol},
		{Name: "run", Value: "2"}, // the simulator's run, if the textbook's differs
		{Name: "step", Value: r.Step},
		{Name: "note", Value: r.Story},
	})}, nil
}

// showAnomaly repeats a run, and returns the link of a schedule with the transactions of its anomaly.
func showAnomaly(ctx context.Context, params runParams, _ webapi.Progress) (*linkParams, error) {
	o, err := openRun(params.Link, params.Run)
	if err != nil {
		return nil, err
	}
	run, checked := &o.runs[params.Run], &history.Result{}
	if err := conflict.Check(run); err != nil {
		return nil, err
	}
	if _, err := sim.Run(ctx, *run, sim.Options{Checked: func(h *history.Result) { checked = h }}); err != nil {
		return nil, err
	}
	fields, own := []weblink.Field{{Name: "view", Value: "schedule"}, {Name: "protocol", Value: run.Protocol}}, map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(run.Param)) {
		if short, ok := strings.CutPrefix(name, run.Protocol+"."); ok {
			own[short] = run.Param[name]
			fields = append(fields, weblink.Field{Name: "param", Value: short + "=" + run.Param[name]})
		}
	}
	r, err := conflict.OfAnomaly(run.Protocol, own, checked)
	if err != nil {
		return nil, err
	}
	return &linkParams{weblink.Format(append(fields, []weblink.Field{
		{Name: "schedule", Value: r.Schedule}, {Name: "run", Value: "2"}, {Name: "step", Value: "end"}, {Name: "note", Value: r.Story},
	}...))}, nil
}
