package reports

import (
	"slices"
	"strings"
	"testing"
)

// Notes as release 0.4.0 stored them, without kinds.
const (
	storedFreeTimestamps  = "bias: the timestamp counter is free; --timestamps oracle adds a round trip"
	storedImmediateWrites = "bias: a round trip per write; try --write-path buffered"
	storedCoordinatorLog  = "bias: coordinator-log commit by default; --commit two-phase compares like with like"
)

// TestDecisiveNotesAreOnTheFirstScreen: each appears once, with its scope, beside other notes.
func TestDecisiveNotesAreOnTheFirstScreen(t *testing.T) {
	cpu, free := "bottleneck: CPUs", storedFreeTimestamps
	for _, c := range []struct {
		note string
		of   []int // among 2pl, to and si, on two seeds each
		want string
	}{
		{cpu, []int{0, 1, 2, 3, 4, 5}, cpu},
		{cpu, []int{2, 3}, cpu + " for protocol to"},
		{cpu, []int{3}, cpu + " for to, seed 2"},
		{cpu, []int{1, 3}, cpu + " in 2 of 6 runs, such as 2pl, seed 2"},
		{free, []int{2, 3, 4, 5}, "bias: the timestamp counter is free, which favours protocols to and si; --timestamps oracle adds a round trip"},
		{free, []int{0, 1, 2, 3, 4, 5}, ""},
		{storedCoordinatorLog, []int{2, 3}, "bias: coordinator-log commit by default, which favours protocol to; --commit two-phase compares like with like"},
		{storedImmediateWrites, []int{4, 5}, "bias: a round trip per write handicaps si; try --write-path buffered"},
		{storedImmediateWrites, []int{0, 1, 2, 3, 4, 5}, ""},
	} {
		var results []*Result
		for i := range 6 {
			r := figured("a", 100, 1, "protocol", []string{"2pl", "to", "si"}[i/2], "seed", 1+i%2)
			if r.Notes = []string{"another note"}; slices.Contains(c.of, i) {
				r.Notes = append(r.Notes, c.note)
			}
			results = append(results, r)
		}
		var b strings.Builder
		if err := WriteAnswer(&b, results, 120); err != nil {
			t.Fatal(err)
		}
		screen, count := b.String(), min(len(c.want), 1)
		if !strings.Contains(screen, c.want+"\n") || strings.Count(screen, c.note[:6]) != count || !strings.Contains(screen, "another note") {
			t.Errorf("want %q once, and the other note:\n%s", c.want, screen)
		}
		if notes := NewOverview(results).Notes; slices.Contains(notes, c.want) != (count == 1) {
			t.Errorf("want %q in the overview: %q", c.want, notes)
		}
	}
}

// TestFailedRunKeepsTheOtherRunsNotes: a protocol without commits is also no evidence of a bias.
func TestFailedRunKeepsTheOtherRunsNotes(t *testing.T) {
	const cpu, caveat = "bottleneck: CPUs", "caveat: triggers are ignored"
	plain, favoured, failed := figured("a", 100, 1), figured("b", 100, 1, "protocol", "rc"), figured("c", 100, 1, "protocol", "sqlite")
	favoured.Notes = []string{storedFreeTimestamps, cpu, caveat}
	failed.Verdict, failed.Committed, failed.Notes = VerdictLivelocked, 0, []string{cpu, caveat}
	for bias, results := range [][]*Result{{favoured, failed}, {plain, favoured, failed}} {
		var b strings.Builder
		if err := WriteAnswer(&b, results, 120); err != nil {
			t.Fatal(err)
		}
		for note, want := range map[string]int{"is free, which favours protocol rc;": bias, cpu: 1, caveat: 1} {
			if got := strings.Count(b.String(), note); got != want {
				t.Errorf("%q appears %d times, want %d:\n%s", note, got, want, b.String())
			}
		}
	}
}
