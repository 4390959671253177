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
	Colour  string // "" leaves the choice to the figures
}

// Colours has the names of the colours that a row can have. The rows that choose none get them in this order, in which
// neighbours differ in hue and in lightness.
var Colours = []string{"blue", "orange", "red", "green", "black", "purple", "teal", "pink", "brown", "olive", "grey", "sky"}

// ColourKeys are the spellings of the word with which a row chooses its colour.
var ColourKeys = []string{"colour", "color"}

// Parse splits an entry of the setting rows, such as "Ours = 2pl victim=oldest colour=red". It validates nothing.
func Parse(text string) Row {
	name, variant, _ := strings.Cut(text, " = ")
	row, words := Row{Name: name, Variant: variant}, strings.Fields(variant)
	for i, word := range words {
		if key, value, _ := strings.Cut(word, "="); i > 0 && value != "" && slices.Contains(ColourKeys, key) {
			row.Variant, row.Colour = strings.Join(slices.Delete(words, i, i+1), " "), strings.ToLower(value)
			break
		}
	}
	return row
}

// At returns the form that results have of the row with the given index.
func (r Row) At(index int) *result.Row {
	return &result.Row{Name: r.Name, Position: index + 1, Definition: r.Variant, Colour: r.Colour}
}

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

// Table is a table of summary.Tables. Each row starts with its name and its protocol.
type Table struct {
	Title  string
	Heads  []string
	Rows   [][]string
	Weaker []bool // for each row, whether it is weaker than serializable
}
