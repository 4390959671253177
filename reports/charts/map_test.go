package charts

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/render/seriesstyle"
	"interleave/internal/testutil/fake"
	"interleave/reports"
)

func TestMapIsAFigure(t *testing.T) {
	all := ForPaper(reports.NewOverview(fake.Map("=?2", "tt2"))).Selected([]string{"map"})
	var names []string
	for i := range all {
		names = append(names, all[i].FileName())
	}
	if got := strings.Join(names, " "); got != "map map-aborts map-latency map-starvation" {
		t.Fatal(got)
	}
	c := &all[0]
	if got, want := textOf(c), "0.3 tie 2PL 1.5× 0.6 TO 1.5× TO 1.5× 2PL 1.5× 1 2 3"; !strings.Contains(got, want) || !strings.Contains(got, "2PL TO tie too little data darker") {
		t.Errorf("want %q and a legend in %q", want, got)
	}
	if got := textOf(&all[2]); !strings.Contains(got, "0.6 2PL 2.0× 2PL 2.0× tie") {
		t.Errorf("the map of latency has %q", got)
	}
	cell := `<g class="` + seriesstyle.Colour(seriesstyle.Of("to")) + `"><title>theta 0.6, ops 1: TO wins by 1.5×` + "\nTO: 1,500/s ±15\n2PL: 1,000/s ±10" + `</title><path class="part shade1"`
	if !strings.Contains(c.SVG(), cell) {
		t.Errorf("want %s in %s", cell, c.SVG())
	}
	for _, want := range []string{"zipfian 0.6,1,to,winner,to,false,1500,15,1.5,500,", "zipfian 0.3,2,2pl,too-little-data,,false,1000,200,,,", "zipfian 0.3,1,to,tie,,true,"} {
		if !strings.Contains(c.Data.CSV(), want) {
			t.Errorf("want %s in\n%s", want, c.Data.CSV())
		}
	}
	if caption := strings.Join(c.Description().Sentences, " "); !strings.Contains(caption, "`TO` for theta 0.6 with ops 1 to 2") || !strings.Contains(caption, "Bonferroni") {
		t.Error(caption)
	}
}

func TestCellNamesThoseThatTie(t *testing.T) {
	runs := fake.Map("==", "==")
	for _, r := range runs[:2] { // The noisy one keeps the others from sharing a significant lead.
		runs = append(runs, fake.WithMetrics(map[string]string{"2pl": "occ", "to": "calvin"}[r.Protocol()], `"distribution":"zipfian","theta":0.3,"ops":1`, 1, [4]float64{500, 0.1, 1e7, 0}, 0.01))
	}
	runs[9].Throughput, runs[9].Confidence.Throughput.Mean, runs[9].Confidence.Throughput.Half = 400, 400, 700
	m := New(reports.NewOverview(runs)).Maps()[0]
	if got := m.Cells[0].Lines[0]; got != "theta 0.3, ops 1: tie (2PL, TO)" || !strings.Contains(m.Data.CSV(), "occ,tie,,false,") {
		t.Errorf("%s, with\n%s", got, m.Data.CSV())
	}
}

func TestMapGrowsUpwardsWhateverTheOrderOfTheRuns(t *testing.T) {
	runs := fake.Map("t=", "=2")
	slices.Reverse(runs)
	cells := New(reports.NewOverview(runs)).Maps()[0].Cells
	if first, last := cells[0], cells[3]; first.Standing.Best() != "to" || last.Standing.Best() != "2pl" || last.X <= first.X || last.Y >= first.Y {
		t.Errorf("the cells begin with %+v and end with %+v", first, last)
	}
}

// In greyscale, only its name or its marker identifies a winner.
func TestNarrowCellsHaveMarkers(t *testing.T) {
	m := New(reports.NewOverview(fake.Map(strings.Repeat("2", 20), strings.Repeat("=", 20)))).Maps()[0]
	if got := strings.Count(m.SVG(), `class="point"`); got != 21 {
		t.Errorf("got %d markers, want one in each of 20 cells and in the legend", got)
	}
}

func TestLargeMapSaysWhatItOmits(t *testing.T) {
	m := New(reports.NewOverview(fake.Map(strings.Repeat("t", 30), strings.Repeat("=", 30)))).Maps()[0]
	if got := fmt.Sprint(m.Note, " ", len(m.Cells), len(m.Data.Rows)); got != "showing 24 of 30 columns 48 120" {
		t.Error(got)
	}
}

func TestWinnersOfOneProtocolDifferInColour(t *testing.T) {
	var runs []*reports.Result
	for cell := range 4 {
		for i, mpl := range []int{4, 8} {
			runs = append(runs, fake.Point("2pl", fmt.Sprintf(`"keys":%d,"ops":%d,"mpl":%d`, 1+cell/2, 1+cell%2, mpl), 1, float64(100+100*((cell+i)%2)), 1))
		}
	}
	m := New(reports.NewOverview(runs)).Maps()[0]
	colours := map[string]string{}
	for _, found := range regexp.MustCompile(`<g class="(c\d)"><title>[^:]*: (mpl \d) wins`).FindAllStringSubmatch(m.SVG(), -1) {
		colours[found[1]] += found[2]
	}
	if got := fmt.Sprint(slices.Sorted(maps.Values(colours))); got != "[mpl 4mpl 4 mpl 8mpl 8]" {
		t.Errorf("the colours have the winners %s in %s", got, m.SVG())
	}
}
