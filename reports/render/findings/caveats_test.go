package findings

import (
	"slices"
	"testing"

	"interleave/reports/finding"
)

func TestEachKindIsStatedOnce(t *testing.T) {
	caveats := finding.Caveats{
		{Kind: finding.GivenUp, Side: "2pl", Scope: "theta 0.9", Group: "long", Value: 0.04},
		{Kind: finding.GivenUp, Side: "to", Rival: "2pl", Scope: "theta 0.6", Group: "short", Value: 0.1},
		{Kind: finding.GivenUp, Side: "occ", Rival: "2pl", Scope: "theta 0.9", Group: "long", Value: 0.44, RivalValue: 0.04},
		{Kind: finding.Unstable, Side: "si", Detail: "livelocked"},
		{Kind: "of a later release", Side: "si"},
	}
	want := []string{
		"Unstable: `si` does not sustain the load (livelocked).",
		"Gave up: `occ` (theta 0.9) abandoned 44% of class long, against 4.0% for `2pl`. Also affected: `to` (class short), 1 more configuration.",
	}
	var got []string
	for _, f := range (Writer{}).OfCaveats(caveats) {
		got = append(got, f.Text)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
