// Package diagnosis has the rules that explain a run to its user: what limited it, whether it was long enough, which
// settings distorted it or had no effect, and what to change. No rule changes a run's verdict.
//
// A rule reads only the run's result and its [Observations], so it can be tested without simulating. Package sim
// collects the observations, and package finding has the wording.
package diagnosis

import (
	"slices"
	"strings"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// run is what the rules know about one run.
type run struct {
	*Observations
	result *result.Result
}

// Diagnose adds the notes on a run to its result, and decides whether the run is reported as unsteady. The order of the
// notes is part of a stored result.
//
// REQUIRES: the result has the measurements of the window, and the verdict of a stall or a livelock if there was one.
func Diagnose(res *result.Result, o *Observations) {
	r := &run{o, res}
	r.noteFaults()
	r.noteUnused()
	if server := o.Protocol.Server; len(server) > 0 {
		r.note(finding.ModelledServer, note.Args{DetailMessage: server})
	}
	r.noteRunLength()
	res.AddNotes(slices.Concat(r.bottlenecks(), r.biases(), r.placementNotes())...)
	r.noteDepartures()
}

// minReadOnlyShare is the share of read-only commits from which their path can change a ranking.
const minReadOnlyShare = 0.1

// noteDepartures notes how the run differs from what a reader would assume. That includes reconnaissance, which
// published evaluations often omit, and the built-ins that another module has replaced.
func (r *run) noteDepartures() {
	for _, d := range r.Protocol.Departures {
		r.note(finding.DesignDeparture, note.Args{Protocol: r.Settings.Protocol, DetailMessage: d.Text, Effect: d.Effect, Share: d.Cost})
	}
	if r.Protocol.AssumedLatches {
		r.note(finding.AssumedLatches, note.Args{Protocol: r.Settings.Protocol, Detail: strings.Join(r.result.Resources.LatchedSteps, ", ")})
	}
	if share := r.Protocol.UndeclaredReads; share >= minReadOnlyShare {
		r.note(finding.UndeclaredReads, note.Args{Protocol: r.Settings.Protocol, Share: share})
	}
	if lost := r.Protocol.LostMethods; lost != nil {
		r.note(finding.LostMethods, note.Args{Protocol: r.Settings.Protocol, Detail: strings.Join(lost, ", ")})
	}
	if r.Used.Reconnaissance {
		r.note(finding.Reconnaissance, note.Args{})
	}
	for _, e := range r.Extensions {
		if e.Replaces {
			r.note(finding.ReplacesBuiltIn, note.Args{Subject: e.Title(), Detail: e.Package})
		}
	}
}

func (r *run) note(kind note.Kind, args note.Args) { r.result.AddNotes(finding.Note(kind, args)) }
