// Package seriesstyle chooses the colour, marker and line style of each series of a chart. Figures, reports and the web
// UI all use it, so that a protocol looks the same everywhere.
//
// A style is an opaque integer, which Colour, Marker and Line interpret.
package seriesstyle

import (
	"cmp"
	"hash/crc32"
	"maps"
	"slices"
	"strings"

	"interleave/reports/render/draw"
)

// preference is the usual colour and marker of a protocol. Its usual line style has the same number as its marker.
type preference struct {
	protocol       string
	colour, marker int
}

// builtIn is in order of precedence. Protocols that are often compared differ in both colour and marker. Published
// figures depend on these values.
var builtIn = []preference{
	{"2pl", 0, 0},
	{"to", 1, 1},
	{"occ", 2, 2},
	{"si", 3, 3},
	{"2pl-nowait", 4, 4},
	{"2pl-waitdie", 5, 5},
	{"mvto", 6, 6},
	{"calvin", 7, 7},
	{"silo", 0, 8},
	{"2pl-woundwait", 1, 9},
	{"sqlite", 2, 3},
	{"tictoc", 3, 4},
	{"ssi", 4, 5},
	{"rc", 5, 6},
	{"occ-version", 6, 7},
	{"occ-forward", 7, 1},
	{"postgres", 0, 2},
	{"occ-parallel", 1, 3},
	{"2pl-basic", 2, 8},
	{"to-thomas", 3, 5},
	{"mv2pl", 4, 6},
	{"to-strict", 5, 9},
	{"2pl-timeout", 6, 1},
	{"innodb", 1, 4},
	{"2pl-ordered", 3, 6},
	{"cockroach", 6, 4},
	{"spanner", 1, 5},
	{"percolator", 3, 1},
	{"etcd", 4, 3},
	{"foundationdb", 5, 8},
}

// preferenceOf returns a protocol's preference and its precedence, which is highest at 0. A protocol that is not in
// builtIn derives its preference from its name, and avoids the colours and markers of 2pl, to, occ and si.
func preferenceOf(protocol string) (_ preference, precedence int) {
	if i := slices.IndexFunc(builtIn, func(p preference) bool { return p.protocol == protocol }); i >= 0 {
		return builtIn[i], i
	}
	const common = 4
	hash := crc32.ChecksumIEEE([]byte(protocol))
	colour, marker := hash%(draw.Colours-common), hash>>8%(draw.Shapes-common)
	return preference{protocol, common + int(colour), common + int(marker)}, len(builtIn)
}

// Of returns the style of a protocol that is shown alone.
func Of(protocol string) int { return Assign(map[string]string{protocol: protocol})[protocol] }

// Assign maps series names to styles, given the protocol of each series.
//
// Up to draw.Shapes series differ in both marker and line style. Any more repeat these in new combinations. A series
// has its protocol's usual colour and marker, unless a series of higher precedence needs the same. Up to draw.Colours
// series differ in colour. If there are more, because several protocols each run in a few variants, the variants of a
// protocol share its colour.
func Assign(protocolOf map[string]string) map[string]int {
	names := slices.Sorted(maps.Keys(protocolOf))
	slices.SortStableFunc(names, func(a, b string) int {
		_, first := preferenceOf(protocolOf[a])
		_, second := preferenceOf(protocolOf[b])
		return cmp.Compare(first, second)
	})
	var preferences []preference
	var markers []int
	for _, name := range names {
		p, _ := preferenceOf(protocolOf[name])
		preferences, markers = append(preferences, p), append(markers, p.marker)
	}
	return stylesOf(names, coloursOf(preferences), markers)
}

// stylesOf completes the styles of the named series, given their colours and the markers that they prefer.
func stylesOf(names []string, colours, markers []int) map[string]int {
	markers = distribute(markers, draw.Shapes, colours)
	lines := distribute(markers, draw.Shapes, colours, markers)
	styles := map[string]int{}
	for i, name := range names {
		styles[name] = pack(colours[i], markers[i], lines[i])
	}
	return styles
}

// AssignByName is like Assign, for stored reports that have only the names of their series. Such a name begins with
// its protocol, as in "2pl parallel".
func AssignByName(names []string) map[string]int {
	protocolOf := map[string]string{}
	for _, name := range names {
		protocolOf[name], _, _ = strings.Cut(name, " ")
	}
	return Assign(protocolOf)
}

// maxVariants is the number of lines of one colour that a reader can follow.
const maxVariants = 4

// coloursOf returns the colour of each series.
func coloursOf(series []preference) []int {
	var protocols []preference
	variants := map[preference]int{}
	for _, p := range series {
		if variants[p]++; variants[p] == 1 {
			protocols = append(protocols, p)
		}
	}
	if len(series) <= draw.Colours || slices.ContainsFunc(protocols, func(p preference) bool { return variants[p] > maxVariants }) {
		return distinctColours(series)
	}
	byProtocol := distinctColours(protocols)
	colours := make([]int, len(series))
	for i, p := range series {
		colours[i] = byProtocol[slices.Index(protocols, p)]
	}
	return colours
}

func distinctColours(preferences []preference) []int {
	var preferred []int
	for _, p := range preferences {
		preferred = append(preferred, p.colour)
	}
	return distribute(preferred, draw.Colours)
}

// distribute chooses one attribute of all series, such as their markers, from the values below n. The first series that
// prefers a value gets it, and the others get unused values. When none is left, a series shares its value with those
// that differ most from it in the attributes that were chosen earlier.
func distribute(preferred []int, n int, earlier ...[]int) []int {
	values := slices.Clone(preferred)
	holders := make([][]int, n) // the series that have each value
	var displaced []int
	for i, value := range preferred {
		if holders[value] == nil {
			holders[value] = []int{i}
		} else {
			displaced = append(displaced, i)
		}
	}
	for _, i := range displaced {
		costs := make([]int, n)
		for value := range costs {
			for _, other := range holders[value] {
				costs[value] += likeness(i, other, earlier)
			}
		}
		values[i] = slices.Index(costs, slices.Min(costs))
		holders[values[i]] = append(holders[values[i]], i)
	}
	return values
}

// likeness scores how easily the series i and j are confused. Each shared attribute outweighs many series that share
// one fewer.
func likeness(i, j int, attributes [][]int) int {
	score := 1
	for _, values := range attributes {
		if values[i] == values[j] {
			score *= 100
		}
	}
	return score
}
