package seriesstyle

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/settingtable"
	"interleave/reports/render/draw"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// rowStyles returns the styles of rows of one protocol, given the colour that each chooses, or "-".
func rowStyles(colours string) (styles []int) {
	runOf := map[string]*result.Result{}
	for i, colour := range strings.Fields(colours) {
		r := fake.Point("2pl", `"ops":1`, 1, 100, 1)
		r.Row = &result.Row{Position: i + 1, Colour: strings.Trim(colour, "-")}
		runOf[strconv.Itoa(i)] = r
	}
	byName := AssignRuns(runOf)
	for i := range len(runOf) {
		styles = append(styles, byName[strconv.Itoa(i)])
	}
	return styles
}

func TestColoursOfRows(t *testing.T) {
	for chosen, want := range map[string]string{
		"- - - - - -":        "blue orange red green black purple",
		"- - - blue":         "green orange red blue",
		"grey grey -":        "grey grey red",
		"- of-a-later-build": "blue orange",
	} {
		styles := rowStyles(chosen)
		for i, name := range strings.Fields(want) {
			if Colour(styles[i]) != draw.Series(slices.Index(draw.ColourNames, name)) {
				t.Errorf("%s: row %d has the colour %s, want %s", chosen, i+1, Colour(styles[i]), name)
			}
			if slices.ContainsFunc(styles[:i], func(o int) bool { return marker(o) == marker(styles[i]) || Line(o) == Line(styles[i]) }) {
				t.Errorf("%s: row %d has the marker or the dashes of an earlier row", chosen, i+1)
			}
		}
	}
}

func TestAColourGivesTheSameStyleInEveryPosition(t *testing.T) {
	for _, colour := range settingtable.RowColours {
		if alone, last := rowStyles(colour)[0], rowStyles("- - - - - " + colour)[5]; alone != last || !slices.Contains(draw.ColourNames, colour) {
			t.Errorf("%s has the style %d alone, and %d as the sixth row", colour, alone, last)
		}
	}
}
