package textindex

import (
	"slices"
	"testing"
)

func TestSearch(t *testing.T) {
	x := New([]Document{
		0: {Title: "Metrics", Text: "The starved share, the retries and the deadlocks of a run.", Weight: 1},
		1: {Title: "Starvation", Text: "A request is late, and others overtake it.", Weight: 1},
		2: {Title: "Load", Text: "Use --until to raise the Zipfian skew of transactions.", Weight: 1},
		3: {Title: "Clocks", Text: "Their skew grows until the next run.", Weight: 1},
		4: {Title: "Clocks", Text: "Their skew grows until the next run.", Weight: 2},
	})
	for query, want := range map[string][]int{
		"starving":                  {1, 0}, // A title counts most, also with a derived word.
		"how is starvation defined": {1, 0},
		"Retry":                     {0},
		"zipf":                      {2},
		"txns":                      {2},
		"--until":                   {2},
		"until":                     {2},
		"clock":                     {4, 3},
		"the xyzzy":                 nil,
		"":                          nil,
	} {
		var got []int
		for _, hit := range x.Search(query) {
			got = append(got, hit.Document)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q finds %v, want %v", query, got, want)
		}
	}
	if got := x.BestLine("A lock.\nLocks time out.\nA lock timed out.\n", "locking time"); got != "Locks time out." {
		t.Errorf("the best line is %q", got)
	}
}

// With equal lengths and one occurrence, BM25 is the rarity: ln(1 + 1.5/1.5) for one document of two.
func TestScore(t *testing.T) {
	x := New([]Document{{Text: "lock", Weight: 1}, {Text: "latch", Weight: 1}})
	if got := x.Search("locks"); !slices.Equal(got, []Hit{{0, 70}}) {
		t.Errorf("got %v, want 0.693 in hundredths, rounded up", got)
	}
}

func TestSearchName(t *testing.T) {
	documents := []Document{
		0: {Title: "duration", Text: "virtual time of a run", Weight: 1},
		1: {Title: "replicas", Text: "copies (replication factor) of a shard", Weight: 1},
		2: {Title: "ratio", Text: "share of reads, fraction of rows for updates", Weight: 1},
	}
	for name, want := range map[string][]int{"runtime": {0}, "RF": {1}, "copy": {1}, "cr": nil, "runway": nil} { // order: independent cases
		var got []int
		for _, hit := range SearchName(documents, name) {
			got = append(got, hit.Document)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s finds %v, want %v", name, got, want)
		}
	}
}
