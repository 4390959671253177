package main

import "testing"

// TestBugsStillApply fails when a change to the simulator outdates a planted bug.
func TestBugsStillApply(t *testing.T) {
	for _, b := range bugs {
		if _, err := b.apply("../.."); err != nil {
			t.Errorf("%s: %v", b.name, err)
		}
	}
}

func TestParseFinding(t *testing.T) {
	got, ok := parseFinding("FAILED  unrecovered: case 130, shrunk from 3 faults to 1 in 271\n  runs\n")
	if want := (finding{"unrecovered", 130, 1}); !ok || got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got, ok := parseFinding("seed 1 · 600 runs · 0 failures\n"); ok {
		t.Errorf("found %+v in a clean run", got)
	}
}
