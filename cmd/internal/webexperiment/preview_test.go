package webexperiment

import (
	"slices"
	"strings"
	"testing"
)

// checkLoadCurveGrows checks the steps between the rounds of a search for peak load.
func checkLoadCurveGrows(t *testing.T, steps []*step) {
	var points []int
	for _, s := range steps {
		c := s.View.Pages[0].Charts[0]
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
		_, steps := runSteps(t, link+"&distribution=uniform&clients=6"+brief)
		c := steps[len(steps)-2].View.Pages[0].Charts[0]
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
