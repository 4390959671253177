package charts

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/internal/render/seriesstyle"
	"interleave/reports/draw"
)

func TestStylesDifferWithinAChart(t *testing.T) {
	pool := strings.Fields(`2pl to occ si 2pl-nowait 2pl-waitdie mvto calvin silo 2pl-woundwait sqlite tictoc ssi rc occ-version
		occ-forward postgres occ-parallel 2pl-basic to-thomas mv2pl to-strict 2pl-timeout innodb 2pl-ordered`)
	pool = append(pool, "spanner", "percolator", "cockroach", "foundationdb", "etcd", "aria", "none")
	for i := range 40 {
		pool = append(pool, fmt.Sprint("external-", i))
	}
	random := rand.New(rand.NewPCG(1, 1))
	for _, c := range []struct {
		most, trials int
		look         func(style int) string
	}{
		{8, 200, draw.Protocol},
		{16, 100, func(s int) string { return fmt.Sprint(s%draw.Markers, draw.Dash(s)) }}, // in greyscale
		{32, 30, func(s int) string { return draw.Protocol(s) + draw.Dash(s) }},
		{len(pool), 3, func(s int) string { return fmt.Sprint(draw.Protocol(s), s%draw.Markers, draw.Dash(s)) }},
	} {
		for trial := range c.trials {
			protocolOf := map[string]string{}
			for _, i := range random.Perm(len(pool))[:c.most-trial%3] {
				protocolOf[pool[i]] = pool[i]
			}
			wantDistinct(t, protocolOf, c.look)
		}
	}
}

func TestVariantsDifferInTheirLines(t *testing.T) {
	for _, protocols := range [][]string{{"2pl"}, {"2pl", "silo"}, {"2pl", "external", "to", "occ"}} {
		for variants := 2; variants <= 8; variants++ {
			protocolOf := map[string]string{}
			for _, p := range protocols {
				for v := range variants {
					protocolOf[fmt.Sprint(p, " x=", v)] = p
				}
			}
			wantDistinct(t, protocolOf, func(s int) string { return draw.Protocol(s) + draw.Dash(s) })
		}
	}
}

func wantDistinct(t *testing.T, protocolOf map[string]string, look func(style int) string) {
	t.Helper()
	owner := map[string]string{}
	for name, style := range seriesstyle.Assign(protocolOf) {
		if other, taken := owner[look(style)]; taken {
			t.Fatalf("of %d series, %s and %s look alike: %s", len(protocolOf), name, other, look(style))
		}
		owner[look(style)] = name
	}
}
