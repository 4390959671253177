package webexperiment

import (
	"context"
	"errors"
	"slices"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webtext"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/runtext"
	"interleave/reports/result/note"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// victim identifies the worst request of a starved share. It has all that a worker needs to repeat the run.
type victim struct {
	Spec         string        `json:"spec"`         // of the seed with the worst starvation
	ModelInexact bool          `json:"modelInexact"` // the run needs hashicorp/raft
	Warmup       time.Duration `json:"warmup"`
	Class        string        `json:"class"`
	// Request is 0 if the result does not list it, because its slowest requests are all of other classes.
	Request txnproto.RequestID `json:"request"`
	Label   string             `json:"label"` // names the run
	Hints   []string           `json:"hints"` // on the causes of the starvation
}

// victimOf returns nil if no request of the class starved. For metric.All, it takes the class that starves most.
func victimOf(runs []*reports.Result, class, label string) *victim {
	for _, v := range timelines.Victims(runs...) {
		if class != metric.All && class != v.Class {
			continue
		}
		r := v.Run
		worst := &victim{
			Spec: string(r.Spec), Warmup: time.Duration(r.WarmupNS), Class: v.Class, Label: label,
			Hints: webtext.Browser.RenderAll(runtext.StarvationHints(r, r.Class(v.Class))),
		}
		_, worst.ModelInexact = note.Find(r.NoteDetails, finding.ModelInexact)
		if listed := runset.WorstRequest(r, v.Class); listed.Class == v.Class {
			worst.Request = txnproto.RequestID(listed.Request)
		}
		return worst
	}
	return nil
}

// describeVictim repeats the run of a victim, and returns the history of its request.
func describeVictim(ctx context.Context, v victim, _ webapi.Progress) (*timelines.Request, error) {
	run, err := spec.StoredRun([]byte(v.Spec), sim.Version)
	if err != nil {
		return nil, err
	}
	if err := run.Validate(); err != nil {
		return nil, err
	}
	if v.ModelInexact {
		run.Replication = "raft" // value: a replay cannot start again on the library, as the run did
	} else if run.Replication == "raft" && sim.HasExactModel(&run) {
		run.Replication = "quorum" // value: it gives the same attempts in a fraction of the time
	}
	if v.Request == 0 {
		if v.Request, err = v.findRequest(ctx, run); err != nil {
			return nil, err
		}
	}
	request, err := timelines.DescribeRequest(ctx, run, v.Request, 0)
	if err != nil {
		return nil, err
	}
	request.Title += ", with seed " + run.Get("seed")
	return request, nil
}

// findRequest repeats the whole run, and returns the slowest request of the victim's class.
func (v *victim) findRequest(ctx context.Context, run spec.Run) (txnproto.RequestID, error) {
	workload, err := run.Traffic().NewWorkload()
	if err != nil {
		return 0, err
	}
	s := &timeline.Worst{From: v.Warmup, OfClass: new(txnproto.ClassID(slices.Index(workload.Classes(), v.Class)))}
	if _, err := replay(ctx, run, s); err != nil {
		return 0, err
	}
	if s.Request() == 0 {
		return 0, errors.New("the starved requests never left the queue, so they have no attempts")
	}
	return s.Request(), nil
}
