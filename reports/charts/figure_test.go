package charts

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/draw"
)

var textElement = regexp.MustCompile(`>([^<]*)</text>`)

// textOf returns the words of a stand-alone figure.
func textOf(c *Chart) string {
	canvas, height := c.Alone()
	var lines []string
	for _, m := range textElement.FindAllStringSubmatch(canvas.SVG(draw.Width, height, ""), -1) {
		lines = append(lines, m[1])
	}
	return strings.Join(lines, " ")
}

// A figure must name the value of each swept setting, unless the setting varies within the figure.
func TestFiguresNameTheirSettings(t *testing.T) {
	var results []*reports.Result
	for _, ops := range []int{4, 16} {
		for _, network := range []string{"lan", "five-regions"} {
			for _, scene := range sweep([]string{"2pl", "occ"}, "clients", []string{"8", "16", "32"}).Overview.Scenes {
				for _, e := range scene.Entries {
					r := *e.Runs[0]
					r.Spec = fmt.Appendf(nil, `{"ops":%d,"network":%q,%s`, ops, network, r.Spec[1:])
					r.Latency.MeanNS = 1e6
					r.Classes = halfOfHundred("", 0).Classes[:1]
					r.Classes[0].AttemptsDone = 100
					results = append(results, &r)
				}
			}
		}
	}
	kinds := map[string]bool{}
	for _, c := range New(reports.NewOverview(results)).All() {
		kinds[c.Kind] = true
		run := c.Data.Rows[0].Runs[0]
		want := []string{"ops " + run.Setting("ops"), "network " + run.Setting("network")}
		switch c.Kind {
		case "time", "reasons", "keys", "over-time", "latency-cdf":
			want = append(want, "clients "+run.Setting("clients"))
		}
		for _, setting := range want {
			if text := textOf(&c); !strings.Contains(text, setting) {
				t.Errorf("%s does not name %s: %s", c.FileName(), setting, text)
			}
		}
	}
	if len(kinds) != len(Kinds()) {
		t.Errorf("only %v of %v were drawn", kinds, Kinds())
	}
}
