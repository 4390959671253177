package caveat

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestBacklogOfAPhase(t *testing.T) {
	drained, lasting := &result.PhaseBacklog{After: 100, LastsNS: 1e9, Drained: true}, &result.PhaseBacklog{After: 300, LastsNS: 3e9}
	for name, c := range map[string]struct {
		seeds []*result.PhaseBacklog
		want  *finding.Caveat
	}{
		"none":                       {[]*result.PhaseBacklog{nil, nil}, nil},
		"drained on a minority":      {[]*result.PhaseBacklog{drained, nil, nil}, nil},
		"never drained on one seed":  {[]*result.PhaseBacklog{lasting, nil, nil}, &finding.Caveat{Value: 300, LastsNS: 3e9, Affected: 1, Seeds: 3}},
		"the mean of all seeds":      {[]*result.PhaseBacklog{drained, lasting}, &finding.Caveat{Value: 200, LastsNS: 2e9}},
		"drained on half of the two": {[]*result.PhaseBacklog{drained, nil}, &finding.Caveat{Value: 100, LastsNS: 1e9, Drained: true, Affected: 1, Seeds: 2}},
	} {
		var s Side
		for i, b := range c.seeds {
			r := fake.Phased("a", i+1, 100, 100, 100)
			r.Phases[1].Backlog = b
			s.Runs = append(s.Runs, r)
		}
		got := s.phaseBacklog()
		if (got == nil) != (c.want == nil) {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		} else if w := c.want; w != nil {
			if g := got[0]; g.Group != "phase:p2" || g.Value != w.Value || g.LastsNS != w.LastsNS || g.Drained != w.Drained || g.Affected != w.Affected || g.Seeds != w.Seeds {
				t.Errorf("%s: %+v, want %+v", name, g, w)
			}
		}
	}
}

func TestOwnHotSets(t *testing.T) {
	const moving = `"distribution":"moving-hotspot",`
	for _, c := range []struct {
		version, settings string
		want              bool
	}{
		{"0.10.0", moving + `"clients":48`, true},
		{"0.11.0", moving + `"clients":48,"hot-set":"per-client"`, true},
		{"0.11.0", moving + `"clients":48,"hot-set":"shared"`, false},
		{"0.10.0", moving + `"clients":1`, false},
		{"0.10.0", moving + `"clients":48,"rate":100`, false},
		{"0.10.0", `"distribution":"hotspot","clients":48`, false},
	} {
		if got := Of(side(c.settings, func(r *result.Result) { fake.StoreAs(r, c.version) })).Has(finding.OwnHotSets); got != c.want {
			t.Errorf("%s, %s: %t", c.version, c.settings, got)
		}
	}
}
