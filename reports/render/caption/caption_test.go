package caption

import (
	"strings"
	"testing"
)

func TestMainFigures(t *testing.T) {
	for _, c := range [][2]string{
		{"aborts latency latency-cdf starvation throughput", "throughput aborts latency"},
		{"aborts latency-a latency-b latency-c throughput", "throughput aborts"},
		{"throughput metric-p90 time", "metric-p90 throughput"},
		{"map-aborts.pdf map.pdf throughput.pdf", "map.pdf throughput.pdf"},
		{"map.pdf throughput-best.pdf", "throughput-best.pdf"},
		{"time keys", "keys time"},
	} {
		if got := strings.Join(Main(strings.Fields(c[0])), " "); got != c[1] {
			t.Errorf("of %s: got %s, want %s", c[0], got, c[1])
		}
	}
}

func TestTextBeginsWithTheMainFigures(t *testing.T) {
	got := Text([]Caption{
		{File: "time.pdf", Sentences: []string{"Time"}},
		{File: "aborts.pdf", Sentences: []string{"Aborts", "Bars."}, Notes: []string{"`OCC` failed."}, Commands: []string{"simulate run"}},
	})
	const want = "Start with: aborts.pdf Each figure comes as PDF and SVG, with its data as CSV. " +
		"aborts.pdf ---------- Aborts. Bars. For the author, and no part of the caption: - OCC failed. Repeat the runs: simulate run time.pdf -------- Time."
	if strings.Join(strings.Fields(got), " ") != want {
		t.Errorf("got:\n%s", got)
	}
}
