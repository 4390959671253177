package sim_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/render/overview"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// recordTimeline runs a tiny contended workload, with settings overridden by NAME=VALUE words.
func recordTimeline(t *testing.T, settings string, k timeline.Keeper) *reports.Result {
	t.Helper()
	s := spec.New()
	for _, setting := range strings.Fields("replication=none shards=1 distribution=uniform keys=4 ops=3 clients=4 per-client=3 warmup=0s " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	result, err := sim.Run(t.Context(), runs[0], sim.Options{Timeline: timeline.New(k)})
	if err != nil && !errors.Is(err, sim.ErrInterrupted) {
		t.Fatal(err)
	}
	return result
}

func worstRequest(t *testing.T, settings string) *timeline.Life {
	t.Helper()
	worst := &timeline.Worst{}
	recordTimeline(t, settings, worst)
	life := &timeline.Life{Request: worst.Request()}
	recordTimeline(t, settings, life)
	return life
}

// TestTimelineGolden runs the cases in testdata/timeline.txt. The input of each case is the settings of a run. The
// flag -rewrite updates the expected output in the file.
func TestTimelineGolden(t *testing.T) {
	datadriven.RunTest(t, "testdata/timeline.txt", func(t *testing.T, d *datadriven.TestData) string {
		var out strings.Builder
		switch d.Cmd {
		case "follow":
			return worstRequest(t, d.Input).Text("test", false)
		// Only the picture's labels are compared, because the tests of package schedule cover its geometry.
		case "follow-labels":
			for _, m := range regexp.MustCompile(`>([^<]+)</text>`).FindAllStringSubmatch(worstRequest(t, d.Input).SVG("test"), -1) {
				out.WriteString(m[1] + "\n")
			}
		case "clients":
			plan := timeline.NewPlan(overview.New([]*reports.Result{recordTimeline(t, d.Input, &timeline.Worst{})}))
			stretch := plan.Stretch()
			recordTimeline(t, d.Input, stretch)
			picture := plan.Picture([]*timeline.Stretch{stretch})
			return picture.Title + "\n" + strings.ReplaceAll(picture.SVG(), "><", ">\n<")
		case "trace":
			trace := timeline.NewTrace(&out)
			recordTimeline(t, d.Input, trace)
			if err := trace.Close(); err != nil {
				t.Fatal(err)
			}
		default:
			d.Fatalf(t, "unknown command %q", d.Cmd)
		}
		return out.String()
	})
}

func TestFollowColours(t *testing.T) {
	life := worstRequest(t, "protocol=2pl")
	var text layout.Styled
	if err := life.WriteText(&text, "", true); err != nil {
		t.Fatal(err)
	}
	s := layout.StylerFor(&text)
	for _, want := range []string{s.Good("committed"), s.Bad("aborted"), s.Wait("waited")} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("%q is missing from %q", want, text.String())
		}
	}
	if layout.Plain(text.String()) != life.Text("", true) {
		t.Error("colours change the layout")
	}
}
