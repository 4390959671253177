package spec

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestByNumbers(t *testing.T) {
	names := []string{"clients 2", "clients 16", "theta 0.85", "theta 0.9", "theta 0.9 seed 2", "uniform"}
	for i, a := range names {
		for j, b := range names {
			if got := compareNatural(a, b); got != cmp.Compare(i, j) {
				t.Errorf("%s and %s: %d", a, b, got)
			}
		}
	}
}

// Sorting shuffled runs restores the order of Expand.
func TestByValue(t *testing.T) {
	s := New()
	text := `protocol: [2pl, to, occ]
distribution: zipfian
theta: [0, 0.5, 1]
clients: [2, 16, 128]
fsync: [0s, 500µs, 2ms]
seed: [1, 2, 10]
`
	if err := s.Load("spec.yaml", []byte(text)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	mixed := slices.Clone(runs)
	rand.New(rand.NewPCG(1, 2)).Shuffle(len(mixed), func(i, j int) { mixed[i], mixed[j] = mixed[j], mixed[i] })
	order := ByValue()
	slices.SortFunc(mixed, func(a, b Run) int { return order(&a, &b) })
	for i := range runs {
		if a, b := runs[i].Command(), mixed[i].Command(); a != b {
			t.Fatalf("run %d is %s, want %s", i, b, a)
		}
	}
}
