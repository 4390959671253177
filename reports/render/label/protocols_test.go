package label

import (
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestCapitalsIn(t *testing.T) {
	runs := []*result.Result{fake.Point("to", `"ops":1`, 1, 1, 1), fake.Point("occ", `"ops":1`, 1, 1, 1)}
	for _, c := range [][2]string{
		{"Timestamp ordering (`to`) leads for theta 0.6 to 1.2, by up to 1.4×.", "Timestamp ordering (`TO`) leads for theta 0.6 to 1.2, by up to 1.4×."},
		{"`to parallel` has `2pl` to beat; see to, occ.", "`TO parallel` has `2pl` to beat; see TO, OCC."},
		{"to under uniform keys: protocols to and occ", "TO under uniform keys: protocols TO and OCC"},
		{"Use --protocol occ, or --param occ.x=to. Unlike occ-version, it runs ./occ.", "Use --protocol occ, or --param occ.x=to. Unlike occ-version, it runs ./occ."},
	} {
		if got := CapitalsIn(runs, c[0])[0]; got != c[1] {
			t.Errorf("got %q, want %q", got, c[1])
		}
	}
}
