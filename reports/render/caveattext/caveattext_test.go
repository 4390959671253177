package caveattext

import (
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/caveat"
)

func TestEachKindIsStatedOnce(t *testing.T) {
	caveats := caveat.List{
		{Kind: caveat.GivenUp, Side: "2pl", Scope: "theta 0.9", Group: "long", Value: 0.04},
		{Kind: caveat.GivenUp, Side: "to", Rival: "2pl", Scope: "theta 0.6", Group: "short", Value: 0.1},
		{Kind: caveat.GivenUp, Side: "occ", Rival: "2pl", Scope: "theta 0.9", Group: "long", Value: 0.44, RivalValue: 0.04},
		{Kind: caveat.Unstable, Side: "si", Detail: "livelocked"},
		{Kind: "of a later release", Side: "si"},
	}
	want := []string{
		"Unstable: `si` does not sustain the load (livelocked).",
		"Gave up: `occ` (theta 0.9) abandoned 44% of class long, against 4.0% for `2pl`. Also affected: `to` (class short), 1 more configuration.",
	}
	var got []string
	for _, same := range Stated(caveats) {
		got = append(got, Sentence(same, nil, ""))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A kind without a row would never be shown.
func TestEveryKindHasARow(t *testing.T) {
	source, err := os.ReadFile("../../analysis/caveat/caveat.go")
	if declared := strings.Count(string(source), ` Kind = "`); err != nil || declared != len(table) {
		t.Errorf("%d kinds are declared, but %d have a row (%v)", declared, len(table), err)
	}
}
