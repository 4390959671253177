// Package measure sets the runs of a sweep on a real cluster beside their simulation.
//
//	runs ─► first slice of the probes ─► provisional fit and predictions, which plan the slices
//	     ─► first group of runs, among the other slices of the probes ─► fit ─► predictions ─► other groups
//
// In the user's settings, network and fsync are delays that the cluster adds. In a prediction they are the total times,
// which include those of the real machines (fit.go). A measured result has the spec of its prediction.
//
// Invariant: no prediction depends on the measurement of any run of the sweep.
package measure

import (
	"slices"

	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/experiments/search"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Cluster measures a run. It is a *realcluster.Cluster outside tests.
type Cluster interface {
	// Run measures one slice.
	Run(*transport.Plan, load.Config) (*result.Result, error)
	// CPUPools says which processes share which CPUs.
	CPUPools() []machine.Pool
}

// Study is the measurement of one sweep. Call Probe, Predict and Measure.
type Study struct {
	Spec *spec.Spec // Predict gives it the fitted settings
	Runs []spec.Run // from Expand

	Slices int // of each run; 0 means DefaultSlices

	Cluster  Cluster
	Dir      string // for temporary files; "" means the system's directory
	Simulate search.Executor
	Progress func(stage, text string)
	Note     func(text string)

	// Predictions has the simulation of each of Runs.
	Predictions []*result.Result

	fit          *Fit
	prober       *prober  // nil unless fit is provisional
	conditionals []string // those of Spec before it was calibrated
}

// Nodes returns the number of nodes that the largest of the runs needs.
func Nodes(runs []spec.Run) int {
	return slices.MaxFunc(runs, func(a, b spec.Run) int { return a.Machines - b.Machines }).Machines
}

// Commands returns the command that the measured result of each of Runs will have.
func (s *Study) Commands() (commands []string) {
	for i := range s.Runs {
		commands = append(commands, commandOf(&s.Runs[i]))
	}
	return commands
}

// Rename gives results of a run the named row of its prediction. Stored ones need that if their sweep was extended.
// REQUIRES: Predict has succeeded.
func (s *Study) Rename(i int, results ...*result.Result) {
	predicted := s.Predictions[i]
	for _, r := range results {
		r.Row, r.ConditionalSettings = predicted.Row, predicted.ConditionalSettings
		if r.Row != nil && r.Measured != nil {
			r.Row = new(*r.Row)
			r.Row.Name += " measured"
		}
	}
}
