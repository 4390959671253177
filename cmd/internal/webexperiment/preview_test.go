package webexperiment

import (
	"slices"
	"strings"
	"testing"
)

// previews executes an experiment, and returns its first page after each batch but the last.
func previews(t *testing.T, link string) (pages []page) {
	t.Helper()
	var c coordinator
	s, err := c.start(t.Context(), startParams{link}, nil)
	for err == nil && !s.Done {
		var p recordParams
		for _, j := range s.Jobs {
			p.Results = append(p.Results, finish(t, j))
		}
		if s, err = c.record(t.Context(), p, nil); err == nil && !s.Done {
			pages = append(pages, s.View.Pages[0])
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func TestLoadCurveGrows(t *testing.T) {
	var points []int
	for _, p := range previews(t, "protocol=2pl&distribution=uniform&keys=4&ops=1&shards=1&replication=none&requests=100&clients=peak&subject-to=p99<2ms") {
		c := p.Charts[0]
		if !strings.Contains(c.Title, "latency against throughput") || c.Files != nil || strings.Contains(c.SVG, "No load qualifies") || strings.Contains(c.SVG, "weaker") {
			t.Fatalf("the first chart is %+v", c)
		}
		points = append(points, strings.Count(c.SVG, " txn/s, p99"))
	}
	if !slices.IsSorted(points) || points[0] == 0 || points[0] == points[len(points)-1] {
		t.Errorf("the curve has %v points after each round", points)
	}
}

func TestSearchesShowTheirRunsSoFar(t *testing.T) {
	for link, want := range map[string]string{ // order: each is tried alone
		"command=tune&protocol=occ&vary=backoff&budget=40&minimize=p99": "p99 latency",
		"command=sensitivity&protocol=occ&vary=fsync":                   "Throughput",
	} {
		pages := previews(t, link+"&distribution=uniform&clients=6"+brief)
		c := pages[len(pages)-1].Charts[0]
		if bars := c.Groups[0].Bars; c.Title != want || bars[0].Value.Mark.At >= bars[1].Value.Mark.At {
			t.Errorf("%s: the chart is %+v", link, c)
		}
	}
}

func TestHeadingWithFaultsIsAboutAvailability(t *testing.T) {
	_, _, last := run(t, "protocol=2pl&distribution=uniform&shards=1&clients=2&think=100ms&fault=crash:n1@200ms&duration=3s")
	if a := last.View.Answer; !strings.Contains(a.Sentence, "unavailable") || !strings.Contains(strings.Join(a.Tables[0].Heads, " "), "unavailable") {
		t.Errorf("the answer is %+v", a)
	}
}
