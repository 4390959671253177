package timelines

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// A Request is the history of a request, as simulate run --follow tells it.
type Request struct {
	Title    string    `json:"title"`
	Summary  []string  `json:"summary"`
	Attempts []Attempt `json:"attempts"`
	// Blockers are the requests for which it waited, or whose conflicts aborted it.
	Blockers []txnproto.RequestID `json:"blockers"`
}

// An Attempt has the waits and the outcome of one attempt.
type Attempt struct {
	Number int      `json:"number"`
	Start  string   `json:"start"` // on the axis of the timeline
	Events []string `json:"events"`
}

// DescribeRequest repeats a run until one of its requests has ended. The starts of its attempts are relative to from.
func DescribeRequest(ctx context.Context, run spec.Run, id txnproto.RequestID, from time.Duration) (*Request, error) {
	workload, err := run.Traffic().NewWorkload()
	if err != nil {
		return nil, err
	}
	life := &timeline.Life{Request: id}
	if w, ok := workload.(txnproto.KeyNamer); ok {
		life.KeyName = w.KeyName
	}
	run.Check = false
	if _, err := sim.Run(ctx, run, sim.Options{Timeline: timeline.New(life)}); err != nil && !errors.Is(err, sim.ErrInterrupted) {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if len(life.Own) == 0 {
		return nil, fmt.Errorf("request: %d did not start in this run: want a number from 1 to %d", id, life.Newest())
	}

	first := life.Own[0]
	r := &Request{Title: fmt.Sprintf("Request %d of client %d", life.Request, first.Client)}
	if classes := workload.Classes(); len(classes) > 1 {
		r.Title += ", class " + classes[first.Class]
	}
	for _, line := range life.Summary() {
		r.Summary = append(r.Summary, prose.Capitalized(line)+".")
	}
	for _, a := range life.Own {
		r.Attempts = append(r.Attempts, Attempt{a.Number, signedTime(time.Duration(a.Begin) - from), life.Events(a)})
		r.Blockers = append(r.Blockers, blockersOf(life, a)...)
	}
	slices.Sort(r.Blockers)
	r.Blockers = slices.Compact(r.Blockers)
	return r, nil
}

func blockersOf(life *timeline.Life, a *timeline.Attempt) (blockers []txnproto.RequestID) {
	for _, w := range a.Waits {
		if len(w.For) > 0 && w.For[0].Request != 0 {
			blockers = append(blockers, w.For[0].Request)
		}
	}
	if a.Lost() {
		if _, other, _ := life.Quarrel(a); other != nil {
			blockers = append(blockers, other.Request)
		}
	}
	return blockers
}

func signedTime(d time.Duration) string {
	if d < 0 {
		return "−" + units.Time(int64(-d))
	}
	return units.Time(int64(d))
}

// Victims returns the classes that starve in the seeds of one variant, with the worst first.
func Victims(runs ...*result.Result) []rank.Victim {
	conf := rank.Configuration{Variants: []rank.Variant{{Runs: runs}}}
	return conf.Victims()
}
