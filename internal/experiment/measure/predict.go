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

// Predict simulates every run with the fitted settings.
func (s *Study) Predict(f *Fit) error {
	s.fit = f
	runs := make([]spec.Run, len(s.Runs))
	for i := range runs {
		runs[i] = s.Runs[i].Clone()
		runs[i].History = ""
		if err := s.fitted(&s.Runs[i]).setIn(&runs[i]); err != nil {
			return err
		}
	}
	if err := s.calibrateSpec(runs); err != nil {
		return err
	}
	s.Progress("predicting", units.Plural(len(runs), "run"))
	sampler := search.Sampler{Execute: s.Simulate}
	sampler.Add(s.Spec, runs...)
	if _, err := sampler.Measure("predicting"); err != nil {
		return err
	}
	s.Predictions = store.NameRows(s.Spec, sampler.Results(runs...))
	return nil
}

// chooses reports whether the user has chosen a cost. A saved spec lists every setting, so its default does not count.
func chooses(runs []spec.Run, name string) bool {
	return slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Changes(name) })
}

// fitted returns the settings in which the prediction of a run differs from it.
func (s *Study) fitted(run *spec.Run) values {
	all := s.fit.Machines.with(nil)
	for _, name := range modelCosts {
		if chooses(s.Runs, name) {
			delete(all, name)
		}
	}
	if message, isDelayed := s.fit.Network[run.Network]; isDelayed {
		all["network"] = message.Time.String()
	}
	if write, isDelayed := s.fit.Fsync[run.Fsync.String()]; isDelayed {
		all = all.with(s.syncsUnderDelay())
		all["fsync"] = write.Time.String()
	}
	return all
}

// calibrateSpec changes the spec so that it expands to the predicted runs.
func (s *Study) calibrateSpec(predicted []spec.Run) (err error) {
	for _, name := range s.fitted(&s.Runs[0]).names() {
		switch list := distinct(predicted, name); {
		case name == "log-syncs":
			err = errors.Join(err, setDependent(s.Spec, predicted, name, "fsync", func(r *spec.Run) string { return r.Get(name) }))
		case len(list) < len(distinct(s.Runs, name)):
			return fmt.Errorf("%s: two delays take the same time on these machines: want delays that differ more", name)
		default:
			err = errors.Join(err, s.Spec.Set(name, list[0]))
			for _, value := range list[1:] {
				err = errors.Join(err, s.Spec.Add(name, value))
			}
		}
	}
	if err != nil {
		return err
	}
	_, err = s.Spec.Expand() // Its rows must know the fitted runs.
	return err
}

// distinct returns the values that runs have for a setting, in their order.
func distinct(runs []spec.Run, name string) (list []string) {
	for i := range runs {
		if value := runs[i].Get(name); !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

// setDependent gives a setting the value that each run needs, which depends on one other setting.
func setDependent(s *spec.Spec, runs []spec.Run, name, dependsOn string, valueOf func(*spec.Run) string) (err error) {
	first := valueOf(&runs[0])
	if !slices.ContainsFunc(runs, func(r spec.Run) bool { return valueOf(&r) != first }) {
		return s.Set(name, first)
	}
	for _, condition := range distinct(runs, dependsOn) {
		run := &runs[slices.IndexFunc(runs, func(r spec.Run) bool { return r.Get(dependsOn) == condition })]
		err = errors.Join(err, s.Add("conditional", fmt.Sprintf("%s=%s => %s=%s", dependsOn, condition, name, valueOf(run))))
	}
	return err
}
