package charts

import (
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestOverTimeShadesFaults(t *testing.T) {
	s := sweep([]string{"2pl"}, "fault", []string{"none", "pause:n2@15ms+10ms"})
	r := s.Overview.Scenes[1].Entries[0].Runs[0]
	r.WarmupNS = 1e7
	r.SetAvailability(&result.Availability{Faults: []result.Fault{{Name: "pause:n2", FromNS: 15e6, ToNS: 25e6}}})
	groups := s.OverTime()
	// The axis runs from 0 to 30 ms over 278 units from 66, so 15 ms is at 205.
	faulted := groups[0].Charts[0].SVG()
	for _, want := range []string{`class="fill pale"`, `x="205"`, ">pause:n2<", "Time since clients started"} {
		if !strings.Contains(faulted, want) {
			t.Errorf("no %s in %s", want, faulted)
		}
	}
	if first := groups[0].Data.Rows[0].Cells[1].Raw; first != "10000000" {
		t.Errorf("the first interval starts at %s ns, want the end of the warm-up", first)
	}
	if plain := groups[1].Charts[0].SVG(); strings.Contains(plain, "pale") {
		t.Errorf("shading without faults: %s", plain)
	}
}

func TestOpenLoopWithFaultsShowsItsBacklog(t *testing.T) {
	s := sweep([]string{"2pl"}, "mpl", []string{"8", "16"})
	for i, backlog := range []uint64{7, 600} {
		r := s.Overview.Scenes[i].Entries[0].Runs[0]
		r.SetAvailability(&result.Availability{Faults: []result.Fault{{Name: "surge", ToNS: 1e8}}})
		r.OverTime = result.OverTime{StepNS: 5e8, Commits: []uint64{3}, Aborts: []uint64{2}, Arrivals: []uint64{10}, Backlog: []uint64{backlog}}
	}
	g := s.OverTime()[0]
	if !strings.Contains(g.Charts[0].SVG(), ">arrivals<") || !strings.Contains(g.Charts[1].SVG(), ">600<") {
		t.Errorf("no arrivals, or no common scale:\n%s\n%s", g.Charts[0].SVG(), g.Charts[1].SVG())
	}
	if csv := g.Data.CSV(); !strings.Contains(csv, "step_ns,digests,commands,2pl arrivals,2pl backlog") || !strings.Contains(csv, ",3,2,500000000,d00,simulate run,10,7\n") {
		t.Error(csv)
	}
}
