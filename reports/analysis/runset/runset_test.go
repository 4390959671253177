package runset

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
)

// TestColumnsOfWhatDiffers: sweeping the skew from none on makes one column, not one
// for each setting that clocks without skew have no use for.
func TestColumnsOfWhatDiffers(t *testing.T) {
	with := func(settings string) *result.Result {
		return fake.Collected(strings.Replace(fake.Spec("to", "uniform", ""), `"seed":1`, `"seed":1,"timestamps":"clock",`+settings, 1), 1, txnproto.TSOrder)
	}
	none, some := with(`"clock-skew":"0s"`), with(`"clock-skew":"5ms","clock-drift":0,"clock-catch-up":false`)
	drifting := with(`"clock-skew":"5ms","clock-drift":50,"clock-catch-up":false`)
	for _, c := range []struct {
		results []*result.Result
		want    []string
	}{
		{[]*result.Result{none, some}, []string{"clock-skew"}},
		{[]*result.Result{none, some, drifting}, []string{"clock-skew", "clock-drift"}},
		{[]*result.Result{some, drifting}, []string{"clock-drift"}},
	} {
		if got := New(c.results).Varying; !slices.Equal(got, c.want) {
			t.Errorf("columns %v, want %v", got, c.want)
		}
	}
}

func TestSeedsOf(t *testing.T) {
	for want, seeds := range map[string][]int{"1..5": {2, 5, 1, 4, 3}, "1,2": {2, 1}, "3": {3}, "1,2,4..6,10": {10, 4, 6, 5, 2, 1}} {
		var runs []*result.Result
		for _, s := range seeds {
			runs = append(runs, fake.Run("a", 1, 1, "seed", s))
		}
		if got := Seeds(runs, ","); got != want {
			t.Errorf("%v: %s, want %s", seeds, got, want)
		}
	}
}

// TestSettingsInStep: of settings that change at the same time one tells the runs apart, the
// number of machines if it is among them. Two values may be chance.
func TestSettingsInStep(t *testing.T) {
	at := func(machines string) *result.Result {
		s := strings.NewReplacer(`"clients":20`, `"clients":`+machines+"0", `"machines":3`, `"machines":`+machines).Replace(fake.Spec("2pl", "uniform", ""))
		return fake.Collected(s, 3, txnproto.Deadlock)
	}
	three := []*result.Result{at("3"), at("5"), at("7")}
	if c := New(three); !slices.Equal(c.Varying, []string{"machines"}) || !slices.Equal(c.Covarying, []string{"clients"}) {
		t.Errorf("%v tell the runs apart, and %v change as well", c.Varying, c.Covarying)
	}
	if c := New(three[:2]); len(c.Varying) != 2 || c.Covarying != nil {
		t.Errorf("of two runs, %v tell them apart, and %v change as well", c.Varying, c.Covarying)
	}
}

// A run that gives a parameter must not be averaged with one that leaves it at its default.
func TestOmittedParameterVaries(t *testing.T) {
	for setting, name := range map[string]string{"param": "2pl.victim", "workload-param": "remote"} {
		s := New([]*result.Result{fake.Run("a", 1, 1), fake.Run("b", 1, 1, setting, map[string]string{name: "1"})})
		if !s.Varies(setting) || len(s.SeedGroups()) != 2 {
			t.Errorf("%s: got the varying settings %v", setting, s.Varying)
		}
	}
}
