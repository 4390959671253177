package charts

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/render/overview"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result/fake"
)

func TestMapIsAFigure(t *testing.T) {
	all := ForPaper(overview.New(fake.Map("=?2", "tt2"))).Selected([]string{"map"})
	var names []string
	for i := range all {
		names = append(names, all[i].FileName())
	}
	if got := strings.Join(names, " "); got != "map map-aborts map-latency map-starvation" {
		t.Fatal(got)
	}
	c := &all[0]
	figure, height := c.Figure()
	printed := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(figure.PrintSVG(c.Width(), height, 85, ""), " ")), " ")
	const want = "Highest throughput among serializable protocols Zipfian skew (theta) 0.3 all tie 2PL 1.50× 0.6 TO 1.50× TO 1.50× 2PL 1.50× 1 2 3 " +
		"Operations per transaction 2PL TO too little data Lead over the rest: &lt; 1.3× ≥ 1.3× ≥ 2.0× tie: negligible difference · compared: 2PL, TO"
	if printed != want {
		t.Errorf("the figure has %q, want %q", printed, want)
	}
	if got := textOf(&all[2]); !strings.Contains(got, "0.6 2PL 2.00× 2PL 2.00× all") {
		t.Errorf("the map of latency has %q", got)
	}
	cell := "<title>theta 0.6, ops 1: TO wins by 1.50×\nTO: 1,500/s ±15\n2PL: 1,000/s ±10</title>"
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

// coloursOf returns the colours and shades in the cell whose tooltip begins with a text.
func coloursOf(m *Map, tooltip string) (colours string) {
	_, cell, _ := strings.Cut(m.SVG(), "<title>"+tooltip)
	cell, _, _ = strings.Cut(cell, `class="grid"`)
	for _, found := range regexp.MustCompile(`<g class="(c\d)"><path class="fill (shade\d)"`).FindAllStringSubmatch(cell, -1) {
		colours += found[1] + " " + found[2] + " "
	}
	return colours
}

func TestSharedLeadHasItsColoursNamesAndMargin(t *testing.T) {
	m := New(overview.New(fake.WithLoser(fake.Map("=t", "=="), "occ", 925))).Maps()[0]
	colour := func(protocol string) string { return seriesstyle.Colour(seriesstyle.Of(protocol)) }
	if got, want := coloursOf(&m, "theta 0.3, ops 1: 2PL, TO share a lead of 1.08×"), colour("2pl")+" shade0 "+colour("to")+" shade0 "; got != want {
		t.Errorf("the shared lead has the colours %q, want %q", got, want)
	}
	if got, want := coloursOf(&m, "theta 0.3, ops 2"), colour("to")+" shade1 "; got != want {
		t.Errorf("the sole lead has the colours %q, want %q", got, want)
	}
	if got := textOf(&m.Chart); !strings.Contains(got, "0.3 2PL, TO 1.08× TO 1.50×") || !strings.Contains(got, "compared: 2PL, OCC, TO") {
		t.Error(got)
	}
}

func TestCellNamesThoseThatTie(t *testing.T) {
	runs := fake.Map("==", "==")
	for _, r := range runs[:2] { // The noisy one keeps the others from sharing a significant lead.
		runs = append(runs, fake.WithMetrics(map[string]string{"2pl": "occ", "to": "calvin"}[r.Protocol()], `"distribution":"zipfian","theta":0.3,"ops":1`, 1, [4]float64{500, 0.1, 1e7, 0}, 0.01))
	}
	runs[9].Throughput, runs[9].Confidence.Throughput.Mean, runs[9].Confidence.Throughput.Half = 400, 400, 700
	m := New(overview.New(runs)).Maps()[0]
	if got := m.Cells[0].Lines[0]; got != "theta 0.3, ops 1: tie (2PL, TO)" || coloursOf(&m, got) != "" || !strings.Contains(m.Data.CSV(), "occ,tie,,false,") {
		t.Errorf("%s, with\n%s", got, m.Data.CSV())
	}
}

func TestMapGrowsUpwardsWhateverTheOrderOfTheRuns(t *testing.T) {
	runs := fake.Map("t=", "=2")
	slices.Reverse(runs)
	cells := New(overview.New(runs)).Maps()[0].Cells
	if first, last := cells[0], cells[3]; first.Standing.Best() != "to" || last.Standing.Best() != "2pl" || last.X <= first.X || last.Y >= first.Y {
		t.Errorf("the cells begin with %+v and end with %+v", first, last)
	}
}

// In greyscale, only its name or its letter identifies a winner.
func TestNarrowCellsHaveLetters(t *testing.T) {
	m := New(overview.New(fake.Map(strings.Repeat("2", 20), strings.Repeat("=", 20)))).Maps()[0]
	if got := strings.Count(m.SVG(), ">A<"); got != 20 || !strings.Contains(m.SVG(), "A: 2PL") {
		t.Errorf("got %d letters, want one in each of 20 cells, and its meaning in %q", got, textOf(&m.Chart))
	}
}

func TestLargeMapSaysWhatItOmits(t *testing.T) {
	m := New(overview.New(fake.Map(strings.Repeat("t", 30), strings.Repeat("=", 30)))).Maps()[0]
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
	m := New(overview.New(runs)).Maps()[0]
	colours := map[string]string{}
	for _, cell := range m.Cells {
		colours[coloursOf(&m, cell.Lines[0])] += cell.Standing.Best()
	}
	if got := fmt.Sprint(slices.Sorted(maps.Values(colours))); got != "[mpl 4mpl 4 mpl 8mpl 8]" {
		t.Errorf("the colours have the winners %s in %s", got, m.SVG())
	}
}
