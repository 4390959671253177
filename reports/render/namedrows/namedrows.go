// Package namedrows defines the table rows to which an experiment gives names with its "rows" setting, and the
// tables that hold them.
package namedrows

import (
	"cmp"
	"slices"
	"strings"

	"interleave/reports/result"
)

// Row is an experiment's name for a protocol with certain settings and parameters.
type Row struct {
	Name    string
	Variant string // such as "2pl victim=oldest retry=fixed"
}

// At returns the form that results have of the row with the given index.
func (r Row) At(index int) *result.Row {
	return &result.Row{Name: r.Name, Position: index + 1, Definition: r.Variant}
}

// Matches reports whether a run with the given settings has the row's protocol and values, as the row spells them.
func (r Row) Matches(setting func(name string) string) bool {
	words := strings.Fields(r.Variant)
	return len(words) > 0 && words[0] == setting("protocol") && !slices.ContainsFunc(words[1:], func(w string) bool {
		name, value, _ := strings.Cut(w, "=")
		return setting(name) != value && setting(words[0]+"."+name) != value
	})
}

// Name serves the callers that have rows, but not the spec that knows their runs. It returns copies of the results, each
// in the matching row that has the most values. It returns results itself if any of them already has a row.
func Name(rows []Row, results []*result.Result) []*result.Result {
	if len(rows) == 0 || Any(results) {
		return results
	}
	named := make([]*result.Result, len(results))
	for i, r := range results {
		named[i] = new(*r)
		most := 0
		for at, row := range rows {
			if n := len(strings.Fields(row.Variant)); n > most && row.Matches(r.Setting) {
				named[i].Row, most = row.At(at), n
			}
		}
	}
	return named
}

// Renumber returns added with row positions that suit a list that follows earlier, the results of other experiments. A row
// that earlier has too takes its position there. If any other row has a position that is in use, they all move behind the
// rows of earlier. Renumber copies the results that it changes.
func Renumber(earlier, added []*result.Result) []*result.Result {
	positions, inUse, last := map[Row]int{}, map[int]bool{}, 0
	for _, r := range earlier {
		if row := r.Row; row != nil {
			positions[Row{row.Name, row.Definition}] = row.Position
			inUse[row.Position] = true
			last = max(last, row.Position)
		}
	}
	collides := func(r *result.Result) bool {
		return r.Row != nil && positions[Row{r.Row.Name, r.Row.Definition}] == 0 && inUse[r.Row.Position]
	}
	offset := 0
	if slices.ContainsFunc(added, collides) {
		offset = last
	}
	added = slices.Clone(added)
	for i, r := range added {
		if r.Row != nil {
			row := *r.Row
			row.Position = cmp.Or(positions[Row{row.Name, row.Definition}], row.Position+offset)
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

// Table is a table of overview.Ranking.WriteTables. Each row starts with its name and its protocol.
type Table struct {
	Title  string
	Heads  []string
	Rows   [][]string
	Weaker []bool // for each row, whether it is weaker than serializable
}
