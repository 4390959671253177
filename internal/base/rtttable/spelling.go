package rtttable

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/zones"
)

// checkSpelling refuses a table in which two names appear to be one zone, which would otherwise be dropped or
// counted twice. Similar names are no proof, since us-east-1 and us-west-1 are similar. The two must also
// complement each other, as a row and a column do, and have no real distance between them.
func (t *table) checkSpelling() error {
	if len(t.zones) > 3*zones.MaxZones { // bounds the time
		return nil
	}
	local := 0.0 // the largest time on the diagonal
	hasDiagonal := false
	for z := range t.zones {
		if ms, ok := t.magnitude(z, z); ok && !t.isSummary(z) {
			local, hasDiagonal = max(local, ms), true
		}
	}
	var mistakes []string
	for a, first := range t.zones {
		for b, second := range t.zones {
			switch {
			case len(mistakes) > maxListed:
			case a == b || first.from+first.to == 0 || second.from+second.to == 0 || t.isSummary(a) || t.isSummary(b):
			case t.isList && t.isRarer(a, b) && t.splitsZone(a, b):
				line := t.values[slices.IndexFunc(t.values, func(v value) bool { return v.from == a || v.to == a })].line
				mistakes = append(mistakes, fmt.Sprintf("line %d: zone %q lacks some pairs (did you mean %q?)", line, first.name, second.name))
			case !t.isList && !first.hasColumn && second.line == 0 && t.isRowOf(a, b, local, hasDiagonal):
				mistakes = append(mistakes, fmt.Sprintf("line %d: row %q has no column (did you mean %q?)", first.line, first.name, second.name))
			}
		}
	}
	if mistakes == nil {
		return nil
	}
	return message.Errorf("%s: want one spelling for each zone; if these are different zones, add the missing times, or select zones with %s",
		strings.Join(mistakes, "; "), zonesForm)
}

// isRarer reports whether a zone has fewer times than another, or as many and appears later.
func (t *table) isRarer(a, b int) bool {
	return cmp.Or(cmp.Compare(t.zones[a].from+t.zones[a].to, t.zones[b].from+t.zones[b].to), cmp.Compare(b, a)) < 0
}

// isRowOf reports whether a row without a column belongs to a column without a row: the cell where they cross
// looks like the diagonal.
func (t *table) isRowOf(row, column int, local float64, hasDiagonal bool) bool {
	position := 0
	for _, z := range t.zones {
		if z.line != 0 && z.line < t.zones[row].line {
			position++
		}
	}
	a, b := t.zones[row].name, t.zones[column].name
	ms, ok := t.magnitude(row, column)
	nearerBy := func(factor float64) bool {
		for z := range t.zones {
			if other, ok := t.magnitude(row, z); ok && z != column && other <= factor*ms {
				return false
			}
		}
		return true
	}
	switch {
	case !ok || ms <= notableRatio*local && nearerBy(1):
		return position == column || areSimilar(a, b) // the zones of the columns come first
	case t.isHalf() && !hasDiagonal: // such a triangle has no column for its first zone, and no row for its last
		return false
	default:
		const muchNearer, maxExtraLetters = 3, 2
		return strings.ReplaceAll(a, "-", "") == strings.ReplaceAll(b, "-", "") ||
			letters(a) != letters(b) && max(len(a)-len(b), len(b)-len(a)) <= maxExtraLetters && nearerBy(muchNearer) && areSimilar(a, b)
	}
}

// splitsZone reports whether two similar names of a list share the pairs of one zone between them.
func (t *table) splitsZone(a, b int) bool {
	if t.has(a, b) || t.has(b, a) {
		return false
	}
	for z := range t.zones {
		if t.has(a, z) && t.has(b, z) || t.has(z, a) && t.has(z, b) {
			return false
		}
	}
	x, y := t.zones[a].name, t.zones[b].name
	numberedAlike := len(x) == len(y) && letters(x) == letters(y)
	return !numberedAlike && areSimilar(x, y)
}

func areSimilar(a, b string) bool {
	const maxBytes = 100 // bounds the time
	return max(len(a), len(b)) <= maxBytes &&
		names.Nearest(strings.ReplaceAll(a, "-", ""), []string{strings.ReplaceAll(b, "-", "")}) != ""
}

// letters returns a name without its digits and hyphens.
func letters(name string) string {
	return strings.Join(strings.FieldsFunc(name, func(c rune) bool { return c == '-' || unicode.IsDigit(c) }), "")
}
