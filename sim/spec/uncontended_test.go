package spec

import "testing"

// The examples of every experiment are valid, although its duration and time limit are replaced.
func TestExamplesOfExperiments(t *testing.T) {
	for _, name := range Experiments() {
		s := New()
		if err := s.Load(name, Experiment(name)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		e := Examples(runs[:1])[0]
		if err := e.Validate(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
