package measure

import (
	"time"

	"interleave/internal/base/note"
	"interleave/internal/base/shell"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// describe gives a measured result its settings and its notes.
func (s *Study) describe(r *result.Result, i int) {
	run, predicted := &s.Runs[i], s.Predictions[i]
	r.Measured.Procedure.Fitted = []string{"network", "fsync"}
	r.Spec, r.Execution = predicted.Spec, predicted.Execution
	s.Rename(i, r)
	r.Version, r.Command = predicted.Version, commandOf(run)
	r.AddNotes(interference(r.Measured, s.fit.Network[run.Network], s.fit.Fsync[run.Fsync.String()])...)
	r.AddNotes(note.NotReproducible.With(note.Args{Detail: "A measurement is not reproducible: the next one will give other values."}))
	if r.Committed == 0 && r.Verdict == result.VerdictOK {
		r.AddNotes(note.NothingCommitted.With(note.Args{Advice: "a longer --duration"}))
	}
	if r.Unsteady != "" {
		r.AddNotes(note.Unsteady.With(note.Args{Detail: r.Unsteady}))
	}
	for _, n := range predicted.TypedNotes() {
		if n.Category == note.Ignored || n.Category == note.Departure || n.Category == note.Caveat {
			r.AddNotes(n)
		}
	}
}

// commandOf returns the command that measures a run again. It states the settings whose defaults differ from those of
// simulate run.
func commandOf(run *spec.Run) string {
	command := shell.ParseCommand(run.CommandOf("measure"))
	for _, name := range []string{"network", "fsync", "warmup", "requests"} {
		isUnused := name == "requests" && run.Duration > 0
		if !isUnused && !command.Has(name) {
			command = command.With(name, run.Get(name))
		}
	}
	return command.String()
}

const (
	// busyCPUs is the utilization from which a message often waits for a CPU that another process holds.
	busyCPUs = 0.7
	// toleratedExcess is the share by which a message or a replicated write may take longer than in its probe.
	toleratedExcess = 0.05
)

// interference returns a note for each way in which the machines, rather than the protocol, have shaped a measurement.
// The fitted times include what the probes have suffered, so only a difference from that counts.
func interference(m *result.Measurement, network, fsync fittedCost) (notes []note.Note) {
	exceeds := func(excessNS int64, of time.Duration) bool {
		return float64(excessNS) > toleratedExcess*float64(of)
	}
	message := network.Time.Mean()
	write := fsync.Time.Mean() + message // A replicated entry takes two of each, so a slow network hides a slow disk.
	if m.CPUUtilization >= busyCPUs {
		notes = append(notes, note.MachineBusy.Note())
	}
	lateness := m.TimerLatenessNS - network.Probe.TimerLatenessNS
	if m.DelayNS > 0 && exceeds(lateness, message) || m.FsyncDelayNS > 0 && exceeds(lateness, write) {
		notes = append(notes, note.TimersLate.Note())
	}
	slowdown := m.LogWriteNS - fsync.Probe.LogWriteNS
	if exceeds(slowdown, write) {
		notes = append(notes, note.DiskSlowed.Note())
	}
	if m.LogWriteNS > 0 && exceeds(-slowdown, write) || m.DelayNS > 0 && exceeds(-lateness, message) {
		notes = append(notes, note.ProbeSlowed.Note())
	}
	return notes
}
