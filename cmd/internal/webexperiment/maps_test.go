package webexperiment

import (
	"strings"
	"testing"

	"interleave/reports/render/charts"
	"interleave/reports/render/overview"
	"interleave/reports/result/fake"
)

func TestEachCellLeadsToItsValues(t *testing.T) {
	for _, picture := range [][]string{{"t=2", "2t="}, {"t=", "2t", "=2"}} { // Each setting is the x-axis once.
		results := fake.Map(picture...)
		v := comparisonView(results, nil, &timelineLinks{listed: true}, charts.New(overview.New(results)).Maps()...)
		if len(v.Maps) != 4 || !v.Answer.Mapped {
			t.Fatalf("got %d maps", len(v.Maps))
		}
		seen := map[[2]int]bool{}
		for _, c := range v.Maps[0].Cells {
			p := v.Pages[c.Page]
			seen[[2]int{c.Page, c.Point}] = true
			for i, s := range p.Sweep.Series {
				if want := s.Short + ": " + p.Charts[0].Lines[i][c.Point].Text; !strings.Contains(strings.Join(c.Lines, "\n"), want) || c.Timelines == "" {
					t.Errorf("want a link and %q in %+v", want, c)
				}
			}
		}
		if len(seen) != 6 {
			t.Errorf("the 6 cells lead to %v", seen)
		}
	}
}

func TestAutoSeedsAddBatches(t *testing.T) {
	c, first, last := run(t, "command=run&protocol=2pl,occ&distribution=uniform&keys=300&ops=1,6&clients=4&replication=none&shards=1&requests=200&warmup=20ms&seed=auto")
	if len(first.Jobs) != 12 || !strings.Contains(last.Link, "seed=auto") || !strings.Contains(c.mustDownload(t, "report.html"), "mean of 3 to ") {
		t.Errorf("want 12 runs at first, and then more: %d, %s", len(first.Jobs), last.Link)
	}
}

func TestUnequalElectionsAddSeeds(t *testing.T) {
	c, first, _ := run(t, "command=run&protocol=occ&distribution=uniform&ops=1&clients=2&think=20ms&crash=n1@150ms%2B300ms&duration=700ms&rpc-timeout=20ms&election-timeout=100ms,200ms")
	if len(first.Jobs) != 2 || !strings.Contains(c.mustDownload(t, "report.html"), "mean of 5 seeds") {
		t.Errorf("%d runs at first: want 2, and then five seeds of each", len(first.Jobs))
	}
}

func TestMetricOfALinkSelectsItsMap(t *testing.T) {
	results := fake.Map("t=2", "2t=")
	maps := charts.New(overview.New(results)).Maps()
	for name, want := range map[string]int{"": 0, "p99": 2, maps[1].Name: 1, maps[3].Name: 3, "p50": -1, "nonsense": -1} { // order: independent cases
		v := comparisonView(results, nil, &timelineLinks{listed: true}, maps...)
		v.selectMap(name, results)
		if noted := strings.Contains(strings.Join(v.Answer.Caveats, " "), "no effect"); v.MapFocus != max(want, 0) || noted != (want < 0) {
			t.Errorf("%q selects map %d, with the caveats %q", name, v.MapFocus, v.Answer.Caveats)
		}
	}
	e, err := newExperiment("command=run&metric=p99&protocol=2pl,to", false)
	if err != nil {
		t.Fatal(err)
	}
	defer e.stop()
	// The page adds the metric of the map that it shows.
	if s := e.step(&view{}); strings.Contains(s.Link+s.Command, "metric") {
		t.Errorf("got the link %s and the command %s", s.Link, s.Command)
	}
}

func TestTableBesideAMapHasItsMetric(t *testing.T) {
	results := fake.Map("t=2", "2t=")
	for _, m := range comparisonView(results, nil, &timelineLinks{listed: true}, charts.New(overview.New(results)).Maps()...).Maps {
		table := m.Tables[0]
		if !strings.HasPrefix(strings.ToLower(table.Title), strings.ToLower(m.Metric)) {
			t.Errorf("the table beside the map of %s is titled %q", m.Metric, table.Title)
		}
		if lines, value := strings.Join(m.Cells[0].Lines, " "), table.Rows[0].Cells[1].Text; m.Name == "p99" && !strings.HasSuffix(value, "s") {
			t.Errorf("the table has %q beside %s", value, lines)
		}
	}
}
