package seriesstyle

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/reports/render/draw"
)

func marker(style int) string {
	p := Marker(style, 0, 0)
	return p.Data()
}

// wantDistinct fails if two series agree in all the given attributes.
func wantDistinct(t *testing.T, names []string, attributes ...func(style int) string) {
	t.Helper()
	owner := map[string]string{}
	for name, style := range AssignByName(names) {
		look := ""
		for _, attribute := range attributes {
			look += " " + attribute(style)
		}
		if other, taken := owner[look]; taken {
			t.Fatalf("among %q, %s and %s share%s", names, name, other, look)
		}
		owner[look] = name
	}
}

func TestRandomProtocolsDiffer(t *testing.T) {
	var pool []string
	for _, p := range builtIn {
		pool = append(pool, p.protocol)
	}
	for i := range 200 {
		pool = append(pool, fmt.Sprint("external-", i))
	}
	random := rand.New(rand.NewPCG(1, 1))
	for trial := range 200 {
		var names []string
		for _, i := range random.Perm(50) {
			names = append(names, pool[i])
		}
		wantDistinct(t, names[:8-trial%4], Colour)
		wantDistinct(t, names[:10-trial%4], marker)
		wantDistinct(t, names[:10-trial%4], Line)
		wantDistinct(t, names[:40-trial%30], marker, Line) // in greyscale
		wantDistinct(t, names[:40-trial%30], Colour, Line) // without markers
		wantDistinct(t, names[:40-trial%30], Colour, marker)
	}
	wantDistinct(t, pool, Colour, marker, Line)
}

func TestVariantsDiffer(t *testing.T) {
	for _, protocols := range []string{"2pl", "2pl silo", "2pl to occ", "2pl external to occ si"} {
		for variants := 2; variants <= 8; variants++ {
			var names []string
			for p := range strings.FieldsSeq(protocols) {
				for v := range variants {
					names = append(names, fmt.Sprint(p, " x=", v))
				}
			}
			wantDistinct(t, names, marker, Line)
			wantDistinct(t, names, Colour, Line)
			if len(names) <= draw.Shapes {
				wantDistinct(t, names, marker)
				wantDistinct(t, names, Line)
			}
			if len(names) <= draw.Colours {
				wantDistinct(t, names, Colour)
			}
		}
	}
}

func TestManyVariantsShareTheirProtocolsColour(t *testing.T) {
	for name, style := range AssignByName([]string{"2pl a", "2pl b", "2pl c", "occ a", "occ b", "occ c", "to a", "to b", "to c"}) {
		protocol, _, _ := strings.Cut(name, " ")
		if got, want := Colour(style), Colour(Of(protocol)); got != want {
			t.Errorf("%s has colour %s, want %s", name, got, want)
		}
	}
}

func TestCommonComparisonsKeepTheirStyles(t *testing.T) {
	for _, protocols := range []string{
		"2pl to occ si 2pl-nowait 2pl-waitdie mvto calvin",
		"spanner percolator cockroach foundationdb etcd calvin 2pl occ",
		"2pl to occ si external",
	} {
		for protocol, style := range AssignByName(strings.Fields(protocols)) {
			if style != Of(protocol) {
				t.Errorf("%s changes its style among %s", protocol, protocols)
			}
		}
	}
}

func TestTextbookProtocols(t *testing.T) {
	among := AssignByName(strings.Fields("2pl to occ silo postgres sqlite innodb spanner percolator 2pl-woundwait aria bamboo"))
	for protocol, want := range map[string]string{
		"2pl": "c0 M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0z",   // a dark blue circle
		"to":  "c1 M-3.5 -3.5L3.5 -3.5L3.5 3.5L-3.5 3.5z", // an orange square
		"occ": "c2 M0 -4.5L4.5 3.5L-4.5 3.5z",             // a teal triangle
	} {
		if got := Colour(among[protocol]) + " " + marker(among[protocol]); got != want {
			t.Errorf("%s is %s, want %s", protocol, got, want)
		}
	}
}

func TestOnlyTheCollidingAttributeChanges(t *testing.T) {
	silo := AssignByName([]string{"2pl", "silo"})["silo"]
	if Colour(silo) == Colour(Of("2pl")) || marker(silo) != marker(Of("silo")) {
		t.Errorf("beside 2pl, silo has colour %s and marker %s", Colour(silo), marker(silo))
	}
}
