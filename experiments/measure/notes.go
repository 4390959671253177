package measure

import (
	"cmp"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/spec"
)

// describe gives a measured result its settings, and the verdicts and notes that depend on them.
func (s *Study) describe(r *result.Result, i int) {
	run, predicted := &s.Runs[i], s.Predictions[i]
	r.Measured.Procedure.Fitted = s.fitted(s.fit, run).names()
	r.Spec, r.Execution, r.ProtocolFile = predicted.Spec, predicted.Execution, predicted.ProtocolFile
	r.Record = new(predicted.Settings().Record)
	r.Record.Request = spec.RequestOf(run, alwaysStated(run)...)
	s.Rename(i, r)
	r.Version, r.Command = predicted.Version, commandOf(run)
	gate.MarkResponses(r)
	probed := conditions{s.fit.Network[run.Network], s.fit.Fsync[run.Fsync.String()], s.fit.OtherCPU}
	r.AddNotes(interference(r, predicted.Throughput, probed)...)
	if s.fit.Provisional {
		r.AddNotes(finding.Note(finding.FitInterrupted, note.Args{}))
	}
	slices := r.Measured.Procedure.Slices
	if at, share, found := disturbedSlice(slices); found {
		r.AddNotes(finding.Note(finding.SliceDisturbed, note.Args{Subject: s.nameOf(i), Count: uint64(at + 1), Total: uint64(len(slices)), Share: share}))
	}
	r.AddNotes(finding.Note(finding.NotReproducible, note.Args{Detail: "A measurement is not reproducible: the next one will give other values."}))
	if r.Committed == 0 && r.Verdict == result.VerdictOK {
		r.AddNotes(finding.Note(finding.NothingCommitted, note.Args{Advice: "a longer --duration"}))
	}
	if n := r.TurnedAway; n > 0 {
		share := stats.Ratio(n, n+r.Requests()-r.Unfinished)
		r.AddNotes(finding.Note(finding.ArrivalsRejected, note.Args{Count: n, Share: share, Setting: "max-open", Value: run.Get("max-open")}))
	}
	if o := r.Outcome(); o.Has(outcome.NotSteady) && !r.Faulted() {
		r.AddNotes(finding.Note(finding.Unsteady, note.Args{Detail: cmp.Or(r.Evidence().Reason(), o.Kind())}))
	}
	for _, n := range predicted.NoteDetails {
		notStarted := n.Kind == finding.NoFault && n.Args.Duration > 0
		ofPlan := n.Kind == finding.FaultInWarmup || notStarted && !r.Faulted()
		if ofPlan || n.Category == note.Ignored || n.Category == note.Departure || n.Category == note.Caveat {
			r.AddNotes(n)
		}
	}
}

// commandOf returns the command that measures a run again. It states the settings whose defaults differ from those of
// simulate run.
func commandOf(run *spec.Run) string {
	return run.CommandStating("simulate measure", alwaysStated(run)...)
}

// alwaysStated names the settings whose defaults in a measurement are not those of a simulation.
func alwaysStated(run *spec.Run) []string {
	stated := []string{"network", "fsync", "warmup"}
	if run.Duration == 0 {
		stated = append(stated, "requests")
	}
	return stated
}
