package changes

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
)

// selection is some of the changes of one configuration.
type selection struct {
	run     *result.Result
	changes []*regress.Change
}

// selected returns the configurations for which of returns any changes, with the largest change first.
func (v View) selected(of func(*regress.ChangedConfiguration) []*regress.Change) (runs []selection) {
	for i := range v.Changed {
		if changes := of(&v.Changed[i]); changes != nil {
			runs = append(runs, selection{v.Changed[i].New[0], changes})
		}
	}
	slices.SortStableFunc(runs, func(a, b selection) int { return cmp.Compare(largest(b.changes), largest(a.changes)) })
	return runs
}

// largest returns the size of the largest change, or 0.
func largest(changes []*regress.Change) (size float64) {
	for _, c := range changes {
		size = max(size, c.Size())
	}
	return size
}

// listRuns names the first few configurations with their changes, and counts the others.
func (v View) listRuns(runs []selection, text func(*regress.Change) string) string {
	named := cmp.Or(v.named, 3)
	var items []string
	for _, r := range runs[:min(named, len(runs))] {
		items = append(items, runName(&v.Naming, r.run)+": "+listChanges(r.changes, text))
	}
	if more := len(runs) - named; more > 0 {
		items = append(items, "and "+units.Count(uint64(more))+" more")
	}
	return strings.Join(items, "; ")
}
