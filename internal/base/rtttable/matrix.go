package rtttable

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/zones"
)

const (
	maxListed = 6 // items in one note
	// A table of at least largeTable zones may lose one in maxDroppedShare of them to missing values.
	largeTable, maxDroppedShare = 20, 10
)

// matrix converts the times between the selected zones, or between all usable zones if none is selected.
func (t *table) matrix(selected []string) (m zones.Matrix, notes []string, err error) {
	if t.err != nil {
		return m, nil, t.err
	}
	if len(t.values) == 0 {
		return m, nil, fmt.Errorf("line %d: the table has no times between named zones", t.firstLine)
	}
	notes = slices.Clone(t.notes[:min(len(t.notes), maxListed)])
	used, err := t.find(selected)
	if err != nil {
		return m, nil, err
	}
	if selected == nil {
		if err := t.checkSpelling(); err != nil {
			return m, nil, err
		}
		var dropped []string
		if used, dropped = t.usableZones(); dropped != nil {
			if len(used) < 2 {
				return m, nil, fmt.Errorf("line %d: no two zones have times between them: %s", t.firstLine, abridge(dropped, maxListed))
			}
			notes = append(notes, "dropped "+abridge(dropped, maxListed))
		}
		if len(used) > zones.MaxZones {
			return m, nil, message.Errorf("%d zones are too many: want at most %d, selected with %s", len(used), zones.MaxZones, zonesForm)
		}
	}
	for _, z := range used {
		if err := m.AddZone(t.zones[z].name); err != nil {
			return zones.Matrix{}, nil, err
		}
		if err := t.zones[z].err; err != nil {
			return zones.Matrix{}, nil, err
		}
	}
	mirrored, err := t.fill(&m, used)
	if err != nil {
		return zones.Matrix{}, nil, err
	}
	if mirrored != nil {
		notes = append(notes, "mirrored the times that are given in one direction only: "+abridge(mirrored, maxListed/2))
	}
	var sites []string
	for i, a := range used {
		for _, b := range used[i+1:] {
			if t.colocated(a, b) {
				sites = append(sites, t.zones[a].name+" with "+t.zones[b].name)
			}
		}
	}
	if sites != nil {
		notes = append(notes, fmt.Sprintf("read 0 as the round trip within a site, %v: %s", zones.Local, abridge(sites, maxListed/2)))
	}
	if pairs := t.asymmetries(used); pairs != nil {
		notes = append(notes, "kept times that differ by direction: "+abridge(pairs, maxListed/2))
	}
	return m, notes, nil
}

// usableZones returns the zones that have times, in the order of the columns, and describes the others.
func (t *table) usableZones() (used []int, dropped []string) {
	drop := func(z int, reason string) { dropped = append(dropped, t.zones[z].name+" ("+reason+")") }
	for z, info := range t.zones {
		switch {
		case len(t.zones) == 1:
			used = append(used, z)
		case t.isSummary(z):
			drop(z, "a statistic")
		case info.from+info.to == 0:
			drop(z, "no data")
		case t.hasCounterpart(z):
			used = append(used, z)
		case info.to == 0:
			drop(z, "row only")
		default:
			drop(z, "column only")
		}
	}
	for _, z := range t.incompleteZones(used) {
		drop(z, "missing values")
		used = slices.DeleteFunc(used, func(other int) bool { return other == z })
	}
	// An upper triangle without its diagonal has no column for the zone of its first row.
	if i := slices.IndexFunc(used, func(z int) bool { return !t.zones[z].hasColumn }); i > 0 && t.zones[used[i]].line < t.zones[used[0]].line {
		used = slices.Concat(used[i:i+1], used[:i], used[i+1:])
	}
	return used, dropped
}

// incompleteZones returns a few zones without which a large table has no missing value, or nil. Providers list new
// regions before they have measured every pair. It takes the zone with the most missing values first.
func (t *table) incompleteZones(used []int) (incomplete []int) {
	if len(used) < largeTable || len(used) > 2*zones.MaxZones {
		return nil
	}
	for len(incomplete) <= len(used)/maxDroppedShare {
		gaps := make([]int, len(t.zones))
		for _, from := range used {
			for _, to := range used {
				if from != to && !t.has(from, to) && !t.mirrors(from, to) && !slices.Contains(incomplete, from) && !slices.Contains(incomplete, to) {
					gaps[from]++
					gaps[to]++
				}
			}
		}
		most := slices.Max(gaps)
		if most == 0 {
			return incomplete
		}
		incomplete = append(incomplete, slices.Index(gaps, most))
	}
	return nil
}

// mirrors reports whether a time is taken from the opposite direction. In a full matrix, that applies only to a
// zone without a row or without a column.
func (t *table) mirrors(from, to int) bool {
	return !t.has(from, to) && t.has(to, from) && (t.isHalf() || t.zones[from].from == 0 || t.zones[to].to == 0)
}

// fill converts the times between the zones in use, and returns the directions that it took from their opposites.
// In a full matrix, a single blank is a missing value, as in a truncated file. That includes its diagonal, unless
// all of it is blank.
func (t *table) fill(m *zones.Matrix, used []int) (mirrored []string, err error) {
	hasDiagonal := !t.isList && slices.ContainsFunc(used, func(z int) bool { return t.has(z, z) })
	for i, from := range used {
		m.RoundTrips = append(m.RoundTrips, make([]time.Duration, len(used)))
		for j, to := range used {
			row, column := from, to
			if t.mirrors(from, to) {
				row, column = to, from
				mirrored = append(mirrored, m.Names[j]+" to "+m.Names[i])
			}
			v, ok := t.value(row, column)
			switch z := t.zones[from]; {
			case ok:
				number, err := t.format.plain(v.text)
				if err == nil {
					err = m.Set(i, j, number)
				}
				if err != nil {
					return nil, fmt.Errorf("%s: %q %w", t.position(v.line, row, column), v.text, err)
				}
			case from == to && (!hasDiagonal || z.line == 0 || !z.hasColumn) || t.colocated(from, to):
				m.RoundTrips[i][j] = zones.Local
			case from == to:
				return nil, fmt.Errorf("%s: the value is missing: want a round-trip time in milliseconds, or a wholly blank diagonal", t.position(z.line, from, to))
			default:
				if t.isJoined || !t.zones[to].hasColumn {
					z.line = 0
				}
				return nil, message.Errorf("%s: the value is missing or 0%s: want a round-trip time in milliseconds, or other zones, selected with %s",
					t.position(z.line, from, to), t.otherGaps(used, from, to), zonesForm)
			}
		}
	}
	return mirrored, nil
}

// colocated reports whether a 0 between two zones of a list means that they are at one site, and not that the
// measurement failed: both are equally far from every other zone.
func (t *table) colocated(a, b int) bool {
	if !t.zeros[[2]int{a, b}] || t.has(a, b) || t.has(b, a) {
		return false
	}
	distance := func(from, to int) (float64, bool) {
		if t.mirrors(from, to) {
			from, to = to, from
		}
		return t.magnitude(from, to)
	}
	const sameRatio = 1.05
	compared := false
	for z := range t.zones {
		x, okX := distance(a, z)
		y, okY := distance(b, z)
		if okX && okY && differ(x, y, sameRatio) {
			return false
		}
		compared = compared || okX && okY
	}
	return compared
}

// otherGaps describes the missing values besides one, so that they can all be added at once.
func (t *table) otherGaps(used []int, from, to int) string {
	var gaps []string
	for i, a := range used {
		for j, b := range used {
			if a != b && (a != from || b != to) && !t.has(a, b) && !t.mirrors(a, b) && !t.colocated(a, b) && (i < j || !t.isHalf()) {
				gaps = append(gaps, t.zones[a].name+" to "+t.zones[b].name)
			}
		}
	}
	if gaps == nil {
		return ""
	}
	return " (also " + abridge(gaps, maxListed) + ")"
}

// position names a cell in an error. line is 0 if the table does not have the cell.
func (t *table) position(line, from, to int) string {
	form := "row %s, column %s"
	if t.isList || line == 0 {
		form = "from %s to %s"
	}
	if line > 0 {
		form = fmt.Sprintf("line %d, %s", line, form)
	}
	return fmt.Sprintf(form, t.zones[from].name, t.zones[to].name)
}
