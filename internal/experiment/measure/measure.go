// Package measure sets the runs of a sweep on a real cluster beside their simulation.
//
//	settings ─► runs ─► one-client probes ─► fitted costs ─► all predictions ─► measurements, one at a time
//
// In the user's settings, network and fsync are delays that the cluster adds. In a prediction they are the total times,
// which include those of the real machines (probe.go). A measured result has the spec of its prediction.
//
// Invariant: no prediction depends on the measurement of any run of the sweep.
package measure

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/note"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/store"
	"interleave/internal/realcluster/load"
	"interleave/internal/realcluster/transport"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Cluster measures a run. It is a *realcluster.Cluster outside tests.
type Cluster interface {
	Run(*transport.Plan, load.Config) (*result.Result, error)
}

// Study is the measurement of one sweep. Call Predict, and then Measure for each run.
type Study struct {
	Spec *spec.Spec // Predict replaces its delays with the fitted times
	Runs []spec.Run // from Expand

	Cluster  Cluster
	Dir      string // for temporary files; "" means the system's directory
	Simulate search.Executor
	Progress func(stage, text string)
	Note     func(text string)

	// Results has each prediction that has been measured, followed by its measurement.
	Results []*result.Result

	network, fsync map[string]fittedCost // by the setting's value in Runs
	predictions    []*result.Result
}

// Nodes returns the number of nodes that the largest of the runs needs.
func Nodes(runs []spec.Run) int {
	return slices.MaxFunc(runs, func(a, b spec.Run) int { return a.Machines - b.Machines }).Machines
}

// Predict fits the costs, and simulates every run with them.
func (s *Study) Predict() error {
	if err := s.fitCosts(); err != nil {
		return err
	}
	var runs []spec.Run
	for i := range s.Runs {
		run := s.Runs[i].Clone()
		run.Network, run.Fsync = s.network[run.Network].time.String(), s.fsync[run.Fsync.String()].time
		run.History = ""
		runs = append(runs, run)
	}
	s.Progress("predicting", units.Plural(len(runs), "run"))
	sampler := search.Sampler{Execute: s.Simulate}
	sampler.Add(s.Spec, runs...)
	if _, err := sampler.Measure("predicting"); err != nil {
		return err
	}
	if _, err := s.Spec.Expand(); err != nil { // Its rows must know the fitted runs.
		return err
	}
	s.predictions = store.NameRows(s.Spec, sampler.Results(runs...))
	return nil
}

// Measure measures the run with the given index, and appends to Results.
func (s *Study) Measure(i int) error {
	run, predicted := &s.Runs[i], s.predictions[i]
	s.Progress(fmt.Sprintf("measuring %d of %d", i+1, len(s.Runs)), run.Protocol)
	plan, config, err := Plan(run)
	if err != nil {
		return err
	}
	config.Dir, config.Spec = s.Dir, string(predicted.Spec)
	// Both sides have the same rule and thresholds, so that their starved shares can be compared.
	config.Overtaking = predicted.StarvationRule() == result.RuleOvertaken
	slowest := predicted.Latency.MaxNS
	for _, class := range predicted.Classes {
		slowest = max(slowest, class.Starvation.Threshold.UncontendedNS)
		config.Thresholds = append(config.Thresholds, *class.Starvation.Threshold)
	}
	config.StallTimeout += 3 * time.Duration(slowest)
	var history *atomicfile.File
	if run.History != "" {
		if history, err = atomicfile.Create(run.History, atomicfile.OwnPart); err != nil {
			return fmt.Errorf("history: %w", err)
		}
		defer history.Discard()
		config.History = history.Writer()
	}
	r, err := s.Cluster.Run(plan, config)
	if err != nil {
		return err
	}
	s.describe(r, run, predicted)
	s.Results = append(s.Results, predicted, r)
	if history != nil {
		return history.Commit()
	}
	return nil
}

// describe gives a measured result its settings and its notes.
func (s *Study) describe(r *result.Result, run *spec.Run, predicted *result.Result) {
	r.Spec, r.Execution = predicted.Spec, predicted.Execution
	r.ConditionalSettings = predicted.ConditionalSettings
	if predicted.Row != nil {
		r.Row = new(*predicted.Row)
		r.Row.Name += " measured"
	}
	r.Version, r.Command = predicted.Version, commandOf(run)
	r.AddNotes(interference(r.Measured, s.network[run.Network], s.fsync[run.Fsync.String()])...)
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
	message := network.time.Mean()
	write := fsync.time.Mean() + message // A replicated entry takes two of each, so a slow network hides a slow disk.
	if m.CPUUtilization >= busyCPUs {
		notes = append(notes, note.MachineBusy.Note())
	}
	lateness := m.TimerLatenessNS - network.probe.TimerLatenessNS
	if m.DelayNS > 0 && exceeds(lateness, message) || m.FsyncDelayNS > 0 && exceeds(lateness, write) {
		notes = append(notes, note.TimersLate.Note())
	}
	slowdown := m.LogWriteNS - fsync.probe.LogWriteNS
	if exceeds(slowdown, write) {
		notes = append(notes, note.DiskSlowed.Note())
	}
	if m.LogWriteNS > 0 && exceeds(-slowdown, write) || m.DelayNS > 0 && exceeds(-lateness, message) {
		notes = append(notes, note.ProbeSlowed.Note())
	}
	return notes
}
