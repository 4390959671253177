// Package namedrows arranges the results of the rows to which an experiment gives names with its "rows" setting.
package namedrows

import (
	"cmp"
	"slices"

	"interleave/reports/result"
)

// Renumber returns added with row positions that suit a list that follows earlier, the results of other experiments. A row
// that earlier has too takes its position there. If any other row has a position that is in use, they all move behind the
// rows of earlier. Renumber copies the results that it changes.
func Renumber(earlier, added []*result.Result) []*result.Result {
	positions, inUse, last := map[[2]string]int{}, map[int]bool{}, 0
	for _, r := range earlier {
		if row := r.Row; row != nil {
			positions[[2]string{row.Name, row.Definition}] = row.Position
			inUse[row.Position] = true
			last = max(last, row.Position)
		}
	}
	collides := func(r *result.Result) bool {
		return r.Row != nil && positions[[2]string{r.Row.Name, r.Row.Definition}] == 0 && inUse[r.Row.Position]
	}
	offset := 0
	if slices.ContainsFunc(added, collides) {
		offset = last
	}
	added = slices.Clone(added)
	for i, r := range added {
		if r.Row != nil {
			row := *r.Row
			row.Position = cmp.Or(positions[[2]string{row.Name, row.Definition}], row.Position+offset)
			added[i] = new(*r)
			added[i].Row = &row
		}
	}
	return added
}

// Any reports whether any of the results has a row.
func Any(results []*result.Result) bool {
	return slices.ContainsFunc(results, func(r *result.Result) bool { return r.Row != nil })
}
