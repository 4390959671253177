package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// tally counts the results of comparisons.
type tally struct {
	identical, different, refused int
	skipped                       int            // not compared
	withWaits                     int            // schedules in which the server blocked a session
	symptoms                      map[string]int // of the differences
}

func (t *tally) addDifference(symptom string) {
	if t.symptoms == nil {
		t.symptoms = map[string]int{}
	}
	t.different++
	t.symptoms[symptom]++
}

// String returns the summary. The share is of all comparisons, so that refusals cannot raise it, and
// is rounded down, so that only full agreement is 100%.
func (t *tally) String() string {
	var out strings.Builder
	total := t.identical + t.different + t.refused
	fmt.Fprintf(&out, "%6d compared", total)
	if t.skipped > 0 {
		fmt.Fprintf(&out, ", %d more skipped", t.skipped)
	}
	if t.withWaits > 0 {
		fmt.Fprintf(&out, ", %d with a lock wait", t.withWaits)
	}
	fmt.Fprintf(&out, "\n%6d identical in rows, waits and errors (%.1f%%)\n", t.identical, float64(1000*t.identical/max(1, total))/10)
	fmt.Fprintf(&out, "%6d refused by the simulator\n%6d different\n", t.refused, t.different)
	byCount := func(a, b string) int { return cmp.Or(t.symptoms[b]-t.symptoms[a], cmp.Compare(a, b)) }
	for _, symptom := range slices.SortedFunc(maps.Keys(t.symptoms), byCount) {
		if n := t.symptoms[symptom]; n > 0 {
			fmt.Fprintf(&out, "%10d %s\n", n, symptom)
		}
	}
	return out.String()
}
