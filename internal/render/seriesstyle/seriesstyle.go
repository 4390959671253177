// Package seriesstyle chooses the colour, marker and line style of each series of a chart. Figures, reports and the web
// UI all use it, so that a protocol looks the same everywhere.
package seriesstyle

import (
	"cmp"
	"hash/crc32"
	"maps"
	"math"
	"slices"
	"strings"

	"interleave/reports/draw"
)

// A style is an integer that selects a colour, a marker and a dash pattern through draw.Protocol, draw.Mark and
// draw.Dash. All styles below numStyles look different.
const (
	dashes    = 4
	numStyles = draw.Colours * draw.Markers * dashes
)

// reservedStyles fixes the style of each built-in protocol: the style is the protocol's index in this array.
// Protocols that are often compared differ in colour. Published figures depend on these positions, so entries must
// not move.
var reservedStyles = [draw.Colours * draw.Markers]string{
	"2pl", "to", "occ", "si", "2pl-nowait", "2pl-waitdie", "mvto", "calvin",
	"silo", "2pl-woundwait", "sqlite", "tictoc", "ssi", "rc", "occ-version", "occ-forward",
	"postgres", "occ-parallel", "2pl-basic", "to-thomas", "mv2pl", "to-strict", "2pl-timeout", "",
	"", "innodb", "", "2pl-ordered",
}

// systemStyles are the styles of the protocols that model real systems. They differ in colour from each other, and
// from 2pl, occ and calvin. In a chart that does not show a system, its style is free for other series, because
// older figures use it that way.
var systemStyles = map[string]int{"spanner": 33, "percolator": 43, "cockroach": 30, "foundationdb": 53, "etcd": 52}

// fixedStyle returns the style of a built-in protocol, or -1.
func fixedStyle(protocol string) int {
	if style, ok := systemStyles[protocol]; ok {
		return style
	}
	return slices.Index(reservedStyles[:], protocol)
}

// Of returns the style of a protocol that is shown alone.
func Of(protocol string) int { return Assign(map[string]string{protocol: protocol})[protocol] }

// Assign maps series names to styles, given the protocol of each series.
//
// Each protocol has a preferred style: the reserved one for a built-in protocol, and otherwise an unreserved one
// derived from its name. The first series of each protocol gets the preferred style, unless it could then be
// mistaken for an earlier series. The remaining series get the styles that differ most from those in use. So up to
// 8 series differ in colour, up to 32 in colour or dash, and up to 224 in colour, dash or marker.
func Assign(protocolOf map[string]string) map[string]int {
	if styles := gridStyles(protocolOf); styles != nil {
		return styles
	}
	names := slices.Sorted(maps.Keys(protocolOf))
	// Reserved styles have precedence, the lowest first.
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Compare(uint(fixedStyle(protocolOf[a])), uint(fixedStyle(protocolOf[b])))
	})
	styles := map[string]int{}
	var used []int
	var rest []string
	for _, name := range names {
		style := fixedStyle(protocolOf[name])
		if style < 0 {
			const common = 4 // skip the colours of 2pl, to, occ and si, so that charts with those keep this style
			spare := spareStyles(protocolOf[name])
			style = spare[slices.IndexFunc(spare, func(s int) bool { return s%draw.Colours >= common })]
		}
		if slices.ContainsFunc(used, func(other int) bool {
			score := similarity(style, other)
			return score >= sameLine || score >= sameColour && len(names) <= draw.Colours || score >= sameInGrey && score < sameColour
		}) {
			rest = append(rest, name)
			continue
		}
		styles[name], used = style, append(used, style)
	}
	for _, name := range rest {
		styles[name] = leastSimilar(spareStyles(name), used)
		used = append(used, styles[name])
	}
	return styles
}

// WithDistinctMarkers changes styles for a chart without lines, in which a dash cannot tell two series apart. Each
// series keeps its colour, and no marker is repeated before all are in use.
func WithDistinctMarkers(styles map[string]int) map[string]int {
	var uses [draw.Markers]int
	var repeated []string
	for _, name := range slices.Sorted(maps.Keys(styles)) {
		if marker := styles[name] % draw.Markers; uses[marker] == 0 {
			uses[marker]++
		} else {
			repeated = append(repeated, name)
		}
	}
	for _, name := range repeated {
		for uses[styles[name]%draw.Markers] > slices.Min(uses[:]) {
			styles[name] += draw.Colours
		}
		uses[styles[name]%draw.Markers]++
	}
	return styles
}

// leastSimilar returns the style that differs most from those in use. A preferred style wins a tie.
func leastSimilar(preferred, used []int) (best int) {
	for style := range numStyles {
		preferred = append(preferred, style)
	}
	least := math.MaxInt
	for _, style := range preferred {
		score := 0
		for _, other := range used {
			score += similarity(style, other)
		}
		if score < least {
			best, least = style, score
		}
	}
	return best
}

// gridStyles assigns styles when several protocols are each run in the same few variants: the colour identifies
// the protocol, and the marker identifies the variant. It returns nil if the series do not form such a grid.
func gridStyles(protocolOf map[string]string) map[string]int {
	var protocols, variants []string
	alone := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(protocolOf)) {
		protocol := protocolOf[name]
		if alone[protocol] = protocol; !slices.Contains(protocols, protocol) {
			protocols = append(protocols, protocol)
		}
		if variant := strings.TrimPrefix(name, protocol); !slices.Contains(variants, variant) {
			variants = append(variants, variant)
		}
	}
	if len(protocols) < 2 || len(protocols) > draw.Colours || len(variants) < 2 || len(variants) > dashes || len(protocolOf) < len(protocols)+len(variants) {
		return nil
	}
	colours, styles := Assign(alone), map[string]int{}
	for name, protocol := range protocolOf { // order: each style is computed independently of the others
		variant := slices.Index(variants, strings.TrimPrefix(name, protocol))
		// The dash distinguishes the variants that share a colour and, in greyscale, the protocols that
		// share a marker.
		dash := draw.Dash((variant + slices.Index(protocols, protocol)) % dashes)
		style := colours[protocol] % draw.Colours
		for style%draw.Markers != variant || draw.Dash(style) != dash {
			style += draw.Colours
		}
		styles[name] = style
	}
	return styles
}

// spareStyles returns the unreserved styles, starting at one that depends only on name.
func spareStyles(name string) []int {
	var spare []int
	for style, protocol := range reservedStyles {
		if protocol == "" {
			spare = append(spare, style)
		}
	}
	first := crc32.ChecksumIEEE([]byte(name)) % uint32(len(spare))
	return slices.Concat(spare[first:], spare[:first])
}

// The scores that similarity returns. They are far apart, so that one higher score outweighs the sum of the lower
// scores against all other series.
const (
	sameMarker = 1
	sameInGrey = 50 // same marker and dash, so identical in greyscale
	sameColour = 1000
	sameLine   = 100_000 // same colour and dash, so identical if drawn without markers
)

// similarity scores how easily two styles are confused.
func similarity(a, b int) int {
	colour, marker, dash := a%draw.Colours == b%draw.Colours, a%draw.Markers == b%draw.Markers, draw.Dash(a) == draw.Dash(b)
	switch {
	case a == b:
		return 20 * sameLine
	case colour && dash:
		return sameLine
	case colour && marker:
		return 5 * sameColour
	case colour:
		return sameColour
	case marker && dash:
		return sameInGrey
	case marker:
		return sameMarker
	default:
		return 0
	}
}
