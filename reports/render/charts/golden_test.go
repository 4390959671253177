package charts

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/reports"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/result"
)

// sweep fabricates a comparison of protocols over the values of one setting.
func sweep(protocols []string, setting string, values []string) *Set {
	var all []*reports.Result
	for i, value := range values {
		for j, protocol := range protocols {
			level := "serializable"
			if protocol == "si" {
				level = "snapshot isolation"
			}
			throughput := float64(3000/(1+i) + 200*j)
			all = append(all, &reports.Result{
				Spec:    fmt.Appendf(nil, `{"protocol":%q,"distribution":"zipfian",%q:%q,"seed":1}`, protocol, setting, value),
				Command: "simulate run", Digest: fmt.Sprintf("d%d%d", i, j), Verdict: reports.VerdictOK,
				Isolation: result.Isolation{Promised: level},
				Committed: 75, Throughput: throughput, AbortRatio: 0.25, Starved: 0.02,
				Aborts:      map[string]uint64{"deadlock": 20, "write-conflict": 5},
				Latency:     result.Latency{Count: 75, P99NS: int64(1+20*i+j) * 3e6},
				Breakdown:   result.Breakdown{0: 75e6, 3: 150e6, 10: 75e6},
				Classes:     []result.Class{{AttemptsDone: 100}},
				Confidence:  result.Confidence{Batches: 20, Throughput: result.Interval{Mean: throughput, Half: 150}},
				HottestKeys: []result.HotKey{{Key: 7, Waits: 15, Aborts: 25}},
				OverTime:    result.OverTime{StepNS: 1e7, Commits: []uint64{30, 45}, Aborts: []uint64{20, 5}},
			})
		}
	}
	return New(overview.New(all))
}

// TestGolden runs testdata/*.txt; -rewrite updates them. Each input line is a setting and its values.
func TestGolden(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			for line := range strings.Lines(d.Input) {
				words := strings.Fields(line)
				s := sweep([]string{"2pl", "si"}, words[0], words[1:])
				all := ForPaper(s.Overview).All()
				switch d.Cmd {
				case "axis":
					a, _ := s.panels[0].xAxis(plotLeft, draw.Width)
					out.WriteString(a.title() + ":")
					for _, v := range a.labelled() {
						out.WriteString(" " + a.label(v))
					}
					out.WriteString("\n")
				case "files":
					for _, c := range all {
						fmt.Fprintln(&out, c.FileName())
					}
				default:
					i := slices.IndexFunc(all, func(c Chart) bool { return c.Kind == d.Cmd })
					if i < 0 {
						d.Fatalf(t, "no chart of kind %q", d.Cmd)
					}
					canvas, height := all[i].Figure()
					out.WriteString(canvas.PrintSVG(draw.Width, height, 85, all[i].Title) + all[i].Data.CSV())
				}
			}
			return out.String()
		})
	})
}

func TestStyleIsIndependentOfOtherProtocols(t *testing.T) {
	seen := map[string]string{}
	for _, protocols := range [][]string{{"2pl", "to", "occ", "mine"}, {"mine", "occ", "to", "2pl"}, {"occ"}, {"yours", "mine", "to"}} {
		s := sweep(protocols, "theta", []string{"0", "1"})
		for i := range s.Protocols {
			sample := s.Sample(i)
			svg := sample.Canvas.SVG(sample.Width, SampleHeight, "")
			if before, ok := seen[sample.Text]; ok && before != svg {
				t.Errorf("%s among %v is %s, was %s", sample.Text, protocols, svg, before)
			}
			seen[sample.Text] = svg
		}
	}
	if n := len(slices.Compact(slices.Sorted(maps.Values(seen)))); n != 5 {
		t.Errorf("%d styles for 5 protocols", n)
	}
}
