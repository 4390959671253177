package seriesstyle

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/draw"
	"interleave/reports/result"
)

// AssignRuns maps series names to styles, given a run of each series. Without named rows it is Assign.
//
// The style of a named row does not depend on its protocol, but on the colour that it has chosen, or else on its position.
// Each colour comes with a marker and a line style, so the row also looks the same in every figure in greyscale. Rows
// share a colour only if they choose the same, or are more than the colours.
func AssignRuns(runOf map[string]*result.Result) map[string]int {
	names := slices.Sorted(maps.Keys(runOf))
	if !slices.ContainsFunc(names, func(name string) bool { return runOf[name].Row != nil }) {
		protocolOf := map[string]string{}
		for _, name := range names {
			protocolOf[name] = runOf[name].Protocol()
		}
		return Assign(protocolOf)
	}
	precedence := func(name string) int {
		if _, chosen := lookOf(runOf[name].Row); chosen {
			return runOf[name].Row.Position - maxRows
		}
		return runset.RowPosition(runOf[name])
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(precedence(a), precedence(b)) })
	var preferred, colours, markers []int
	for _, name := range names {
		look, _ := lookOf(runOf[name].Row)
		preferred = append(preferred, look)
	}
	for i, look := range distribute(preferred, len(settingtable.RowColours)) {
		markers = append(markers, look%draw.Shapes)
		if _, chosen := lookOf(runOf[names[i]].Row); chosen {
			look = preferred[i]
		}
		colours = append(colours, slices.Index(draw.ColourNames, settingtable.RowColours[look]))
	}
	return stylesOf(names, colours, markers)
}

// maxRows exceeds the position of any row.
const maxRows = 1 << 30

// lookOf returns the index in settingtable.RowColours that a row prefers, and whether it has chosen that itself. row may be nil.
func lookOf(row *result.Row) (look int, chosen bool) {
	if row == nil {
		return 0, false
	}
	if look := slices.Index(settingtable.RowColours, row.Colour); look >= 0 {
		return look, true
	}
	return max(row.Position-1, 0) % len(settingtable.RowColours), false
}
