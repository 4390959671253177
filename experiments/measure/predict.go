package measure

import (
	"errors"
	"fmt"
	"slices"

	"interleave/experiments/search"
	"interleave/internal/base/units"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// Predict simulates every run with the fitted settings.
func (s *Study) Predict(f *Fit) error {
	runs := make([]spec.Run, len(s.Runs))
	for i := range runs {
		runs[i] = s.Runs[i].Clone()
		runs[i].History = ""
		if err := s.fitted(f, &s.Runs[i]).setIn(&runs[i]); err != nil {
			return err
		}
	}
	s.Progress("predicting", units.Plural(len(runs), "run"))
	sampler := search.Sampler{Execute: s.Simulate}
	sampler.Add(s.Spec, runs...)
	if _, err := sampler.Measure("predicting"); err != nil {
		return err
	}
	if s.fit == nil {
		s.conditionals = s.Spec.Texts("conditional")
	}
	s.fit = f
	if err := s.calibrateSpec(runs); err != nil {
		return err
	}
	s.Predictions = store.NameRows(s.Spec, sampler.Results(runs...))
	return nil
}

// chooses reports whether the user has chosen a cost for any run.
func chooses(runs []spec.Run, name string) bool {
	return slices.ContainsFunc(runs, func(r spec.Run) bool { return isChosen(&r, name) })
}

// isChosen reports whether a cost of a run was given, even as its default, or is the default of the spec's version.
func isChosen(r *spec.Run, name string) bool {
	return r.Changes(name) || r.Uses(name) && slices.Contains(r.Given(), name)
}

// unlessChosen returns a copy of settings without the costs that the user has chosen.
func (s *Study) unlessChosen(settings values) values {
	rest := settings.with(nil)
	for _, name := range modelCosts {
		if chooses(s.Runs, name) {
			delete(rest, name)
		}
	}
	return rest
}

// fitted returns the settings in which the prediction of a run differs from it.
func (s *Study) fitted(f *Fit, run *spec.Run) values {
	all := s.unlessChosen(f.Machines)
	if message, isDelayed := f.Network[run.Network]; isDelayed {
		all["network"] = message.Time.String()
	}
	if write, isDelayed := f.Fsync[run.Fsync.String()]; isDelayed {
		all = all.with(s.unlessChosen(delayedWrite))
		all["fsync"] = write.Time.String()
	}
	return all
}

// calibrateSpec changes the spec so that it expands to the predicted runs.
func (s *Study) calibrateSpec(predicted []spec.Run) (err error) {
	entries := s.conditionals
	for _, name := range s.fitted(s.fit, &s.Runs[0]).names() {
		switch list := distinct(predicted, name); {
		case delayedWrite[name] != "":
			err = errors.Join(err, setDependent(s.Spec, entries, predicted, name, "fsync", func(r *spec.Run) string { return r.Get(name) }))
			entries = s.Spec.Texts("conditional")
		case len(list) < len(distinct(s.Runs, name)):
			return fmt.Errorf("%s: two delays take the same time on these machines: want delays that differ more", name)
		default:
			err = errors.Join(err, setList(s.Spec, name, list))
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

// setDependent gives a setting the value that each run needs, which depends on one other setting. If the values differ, the
// spec's conditional entries become those given and one for each value.
func setDependent(s *spec.Spec, entries []string, runs []spec.Run, name, dependsOn string, valueOf func(*spec.Run) string) error {
	first := valueOf(&runs[0])
	if !slices.ContainsFunc(runs, func(r spec.Run) bool { return valueOf(&r) != first }) {
		return s.Set(name, first)
	}
	for _, condition := range distinct(runs, dependsOn) {
		run := &runs[slices.IndexFunc(runs, func(r spec.Run) bool { return r.Get(dependsOn) == condition })]
		entries = append(slices.Clip(entries), fmt.Sprintf("%s=%s => %s=%s", dependsOn, condition, name, valueOf(run)))
	}
	return setList(s, "conditional", entries)
}

func setList(s *spec.Spec, name string, list []string) error {
	err := s.Set(name, list[0])
	for _, value := range list[1:] {
		err = errors.Join(err, s.Add(name, value))
	}
	return err
}
