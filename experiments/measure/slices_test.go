package measure

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// slowFit makes a transaction of one operation take some tens of milliseconds.
var slowFit = &Fit{Machines: values{"network": "5ms", "fsync": "5ms"}, NoSync: true}

func TestEachRoundHasOneSliceOfEveryRow(t *testing.T) {
	s, cluster := studyOf(t, "protocol: [to, occ, mvto], ops: 1, clients: 1, duration: 17s, warmup: 1s")
	s.Slices = 32
	results := measureAll(s, slowFit)
	orders := map[string]bool{}
	for round := range slices.Chunk(cluster.plans, 3) {
		order := []string{round[0].Protocol, round[1].Protocol, round[2].Protocol}
		orders[fmt.Sprint(order)] = true
		if slices.Sort(order); fmt.Sprint(order) != "[mvto occ to]" || !round[0].NoSync {
			t.Errorf("a round has %v", order)
		}
	}
	if len(cluster.plans) != 96 || len(orders) < 2 || results[1].Measured.Procedure.Began != results[5].Measured.Procedure.Began {
		t.Errorf("%d slices in %d orders", len(cluster.plans), len(orders))
	}
	for _, c := range cluster.configs {
		if c.Warmup != time.Second || c.Duration != 1500*time.Millisecond {
			t.Fatalf("a slice has a warm-up of %v in %v", c.Warmup, c.Duration)
		}
	}
}

func TestNumberOfSlices(t *testing.T) {
	for yaml, want := range map[string]string{
		"protocol: to, requests: 102":                       "[25 25 26 26] false",
		"protocol: si, requests: 102":                       "[25] false", // It fails its check.
		"protocol: to, requests: 102, rate: 2":              "[102] true",
		"protocol: to, requests: 102, mpl: 1, deadline: 1s": "[25 25 26 26] false",
		"protocol: to, requests: 3":                         "[3] true",
		"protocol: to, requests: 102, history: h.jsonl":     "[102] true",
		"protocol: to, duration: 2s, ops: 50, update: 1":    "[0] true",
	} {
		t.Chdir(t.TempDir())
		s, cluster := studyOf(t, "clients: 1, "+yaml)
		_, noted := note.Find(measureAll(s, slowFit)[1].NoteDetails, finding.Unsliced)
		var requests []int
		for _, c := range cluster.configs {
			requests = append(requests, c.Requests)
		}
		if got := fmt.Sprint(requests, noted); got != want {
			t.Errorf("%s: got %s, want %s", yaml, got, want)
		}
	}
}

func TestGroups(t *testing.T) {
	for yaml, want := range map[string]string{
		"clients: [1, 2], duration: 10s":         "[[to1 occ1 to2 occ2]]",
		"clients: [1, 2], duration: 40s":         "[[to1 occ1] [to2 occ2]]",
		"clients: 1, seed: [1, 2], duration: 1s": "[[to1 occ1] [to1 occ1]]",
	} {
		s, _ := studyOf(t, "protocol: [to, occ], "+yaml)
		must(0, s.Predict(slowFit))
		var got [][]string
		for _, group := range s.groups([]int{0, 1, 2, 3}) {
			var names []string
			for _, i := range group {
				names = append(names, fmt.Sprint(s.Runs[i].Protocol, s.Runs[i].Clients))
			}
			got = append(got, names)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", yaml, got, want)
		}
	}
}

func TestInterruptionSaysWhatIsLost(t *testing.T) {
	for after, want := range map[int]string{
		1:  "0 [discarding 1 measured slice of 1 unfinished run]",
		7:  "0 [discarding 7 measured slices of 3 unfinished runs]",
		10: "1 [discarding 6 measured slices of 2 unfinished runs]",
		12: "3 []",
	} {
		s, cluster := studyOf(t, "protocol: [to, occ, mvto], ops: 1, clients: 1, duration: 2s")
		var notes []string
		cluster.failsAfter, s.Note = after, func(text string) { notes = append(notes, text) }
		must(0, s.Predict(slowFit))
		kept := 0
		err := s.Measure([]int{0, 1, 2}, func(int, *result.Result) error { kept++; return nil })
		if got := fmt.Sprint(kept, notes); got != want {
			t.Errorf("after %d slices: got %s (%v), want %s", after, got, err, want)
		}
	}
	for yaml, want := range map[string]bool{"seed: 1": true, "rate: 9": false, "protocol: to, seed: [1, 2]": false} {
		if s, _ := studyOf(t, yaml); s.MayAlternate() != want {
			t.Errorf("%s: MayAlternate is not %v", yaml, want)
		}
	}
}
