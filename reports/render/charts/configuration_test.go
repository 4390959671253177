package charts

import (
	"fmt"
	"strings"
	"testing"

	"interleave/reports/render/overview"
	"interleave/reports/render/prose"
)

// Programs that were written for version 0.8.0 can rely on each of these edits.
func TestEditsOfEntriesTakeEffect(t *testing.T) {
	throughput := func(s *Set) string { return s.Throughput(nil).SVG() }
	for _, c := range []struct {
		field string
		edit  func(*overview.Entry)
		show  func(*Set) string
		want  string // is shown only after the edit
	}{
		{"Label", func(e *overview.Entry) { e.Label = "mine" }, throughput, "mine"},
		{"Serializable", func(e *overview.Entry) { e.Serializable = false }, throughput, " *"},
		{"Unsteady", func(e *overview.Entry) { e.Unsteady = true }, throughput, prose.UnsteadyMark},
		{"Throughput", func(e *overview.Entry) { e.Throughput.Mean = 4321 }, func(s *Set) string { return fmt.Sprint(s.LoadCurves()[0].Charts[0].Data.Rows) }, "4321"},
		{"AbortRatio", func(e *overview.Entry) { e.AbortRatio.Mean = 0.875 }, func(s *Set) string { return fmt.Sprint(s.Reasons().Data.Rows) }, "0.875"},
		{"Starved", func(e *overview.Entry) { e.Starved.Mean = 0 }, func(s *Set) string { return itoa(len(s.Starvation())) + " groups" }, "0 groups"},
		{"Classes", func(e *overview.Entry) { e.Classes = []overview.ClassEntry{{Name: "rare"}} }, func(s *Set) string { return fmt.Sprint(s.Figures().Heads) }, "class rare"},
	} {
		for _, newSet := range []func(*overview.Overview) *Set{New, ForPaper} {
			runs := runsIn(sweep([]string{"2pl"}, "clients", []string{"2", "4", "8"}).confs...)
			for _, r := range runs {
				r.Latency.MeanNS = 1e6 // A load curve needs it.
			}
			o := overview.New(runs)
			before := c.show(newSet(o))
			for _, scene := range o.Scenes {
				c.edit(&scene.Entries[0])
			}
			if after := c.show(newSet(o)); strings.Contains(before, c.want) || !strings.Contains(after, c.want) {
				t.Errorf("%s: want %q only after the edit, got\n%s\nand then\n%s", c.field, c.want, before, after)
			}
		}
	}
}

func TestRankedSkipsASceneThatIsMarkedUndefined(t *testing.T) {
	o := sweep([]string{"2pl"}, "workload", []string{"queue", "bank"}).Overview
	o.View, o.Scenes[0].Entries[0].Undefined = nil, true
	if got, want := New(o).Ranked(&o.Scenes[0]).Under, o.Scenes[1].Title; got != want {
		t.Errorf("got the chart of %q, want that of %q", got, want)
	}
}

func TestForPaperLeavesTheOverviewUnchanged(t *testing.T) {
	o := sweep([]string{"2pl"}, "ops", []string{"2"}).Overview
	before := o.Scenes[0].Entries[0].Label
	if s := ForPaper(o); s.Protocols[0].Label == before || o.Scenes[0].Entries[0].Label != before {
		t.Errorf("the label %q has become %q in the overview, and %q in the figures", before, o.Scenes[0].Entries[0].Label, s.Protocols[0].Label)
	}
}
