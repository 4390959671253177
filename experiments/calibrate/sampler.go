package calibrate

import (
	"fmt"

	"interleave/experiments/search"
	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/sim/spec"
)

// sample is a row under some values of the costs.
type sample struct {
	row   *row
	costs Settings
}

// runs returns one run for each seed of the row.
func (s sample) runs() ([]spec.Run, error) {
	runs := make([]spec.Run, len(s.row.runs))
	for i := range runs {
		runs[i] = s.row.runs[i].Clone()
		for _, c := range s.costs {
			if err := runs[i].Set(c.Setting, c.Value); err != nil {
				return nil, err
			}
		}
	}
	return runs, runs[0].Validate()
}

// withSeeds returns the sample with n runs, whose seeds count up from that of its first.
func (s sample) withSeeds(n int) sample {
	r := *s.row
	r.runs = nil
	for run := s.row.runs[0]; len(r.runs) < n; run.Seed++ {
		r.runs = append(r.runs, run)
	}
	return sample{&r, s.costs}
}

// sampler executes samples, and each distinct run only once.
type sampler struct{ search.Sampler }

// run returns the results of each sample.
func (s *sampler) run(stage string, samples []sample) ([][]*reports.Result, error) {
	runs := make([][]spec.Run, len(samples))
	for i, one := range samples {
		var err error
		if runs[i], err = one.runs(); err != nil {
			return nil, exit.Bad(fmt.Errorf("fit: row %d: %w", one.row.number(), err))
		}
		s.Add(one.row.spec, runs[i]...)
	}
	if _, err := s.Measure(stage); err != nil {
		return nil, err
	}
	all := make([][]*reports.Result, len(samples))
	for i := range all {
		all[i] = s.Results(runs[i]...)
	}
	return all, nil
}
