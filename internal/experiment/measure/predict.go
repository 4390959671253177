package measure

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/units"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/store"
	"interleave/sim/spec"
)

// Fit is what the probes have found.
type Fit struct {
	Network map[string]fittedCost `json:"network"`
	Fsync   map[string]fittedCost `json:"fsync"`
	NoSync  bool                  `json:"no_sync,omitempty"`
}

// CheckFit returns an error if a stored fit does not suit the cluster or the runs.
func (s *Study) CheckFit(f *Fit) error {
	for _, run := range s.Runs {
		if f.Network[run.Network].Probe == nil || f.Fsync[run.Fsync.String()].Probe == nil {
			return fmt.Errorf("its probes did not include --network %s --fsync %v", run.Network, run.Fsync)
		}
	}
	return nil
}

// Predict simulates every run with the fitted costs.
func (s *Study) Predict(f *Fit) error {
	s.fit = f
	var runs []spec.Run
	var networks, fsyncs []string
	for i := range s.Runs {
		run := s.Runs[i].Clone()
		run.Network, run.Fsync = f.Network[run.Network].Time.String(), f.Fsync[run.Fsync.String()].Time
		run.History = ""
		runs = append(runs, run)
		if !slices.Contains(networks, run.Network) {
			networks = append(networks, run.Network)
		}
		if !slices.Contains(fsyncs, run.Fsync.String()) {
			fsyncs = append(fsyncs, run.Fsync.String())
		}
	}
	if err := errors.Join(setList(s.Spec, "network", networks), setList(s.Spec, "fsync", fsyncs)); err != nil {
		return err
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
	s.Predictions = store.NameRows(s.Spec, sampler.Results(runs...))
	return nil
}
