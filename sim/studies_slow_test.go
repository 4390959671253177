//go:build slow

package sim_test

import (
	"testing"

	"interleave/sim/spec"
)

// Each built-in experiment documents its question, its source, the origin of its settings and its
// findings. Its first and last runs must pass.
func TestStudies(t *testing.T) {
	for _, name := range spec.Experiments() {
		s := spec.New()
		if err := s.Load(name, spec.Experiment(name)); err != nil {
			t.Fatal(err)
		}
		for _, about := range []string{"question", "source", "setup", "answer", "figures"} {
			if s.Get(about) == "" {
				t.Errorf("%s has no %s", name, about)
			}
		}
		for setting, value := range map[string]string{"requests": "40", "warmup": "0s", "seed": "1"} { // order: the settings are independent
			if err := s.Set(setting, value); err != nil {
				t.Fatal(err)
			}
		}
		runs, err := s.Expand()
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		mustBeOK(t, runOne(t, runs[0]))
		mustBeOK(t, runOne(t, runs[len(runs)-1]))
	}
}
