package spec

import (
	"strings"
	"testing"
)

func TestCollapseExemptions(t *testing.T) {
	type exemptions struct{ lockWaits, restarts bool }
	for settings, want := range map[string]exemptions{
		"protocol=2pl version=0.8.0":                  {},
		"protocol=2pl-ordered version=0.8.0":          {},
		"protocol=calvin":                             {},
		"protocol=calvin version=0.8.0":               {lockWaits: true},
		"protocol=calvin collapse-guard=auto":         {lockWaits: true},
		"protocol=calvin requests=500 version=0.8.0":  {},
		"protocol=calvin version=0.7.0":               {},
		"seed=1..3 version=0.8.0":                     {restarts: true},
		"seed=1..3 rate=100 version=0.8.0":            {},
		"seed=1..3 collapse-guard=always":             {},
		"seed=1..3 version=0.5.0":                     {},
		"seed=1..3 version=0.7.0 collapse-guard=auto": {restarts: true},
	} {
		run, forms := formsOf(t, settings)
		for from, r := range forms {
			var got exemptions
			got.lockWaits, got.restarts = CollapseExemptions(&r)
			if got != want || r.Identity() != run.Identity() {
				t.Errorf("%s, from %s: %s has %+v, want %+v", settings, from, r.Identity(), got, want)
			}
		}
	}
}

func TestStoredRunsKeepTheirCollapseGuard(t *testing.T) {
	for _, settings := range []string{"seed=1..3", "protocol=calvin"} {
		text, _ := firstRun(t, New(), settings).MarshalJSON()
		stored, err := StoredRun(text, "0.7.0")
		if err != nil || stored.CollapseGuard != guardAlways || strings.Contains(stored.Identity(), collapseGuardName) {
			t.Errorf("%s: the stored run is %s with the guard %q (%v)", settings, stored.Identity(), stored.CollapseGuard, err)
		}
	}
}
