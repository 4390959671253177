package stats

import (
	"slices"
	"testing"
)

// TestHolm is the procedure by hand: the bounds are 0.01/4, 0.01/3, 0.01/2 and 0.01.
func TestHolm(t *testing.T) {
	for _, c := range []struct {
		chances []float64
		want    []bool
	}{
		{nil, []bool{}},
		{[]float64{0.009}, []bool{true}},
		{[]float64{0.01, 0.005}, []bool{true, true}},
		{[]float64{0.009, 0.002, 0.5, 0.003}, []bool{false, true, false, true}},
		{[]float64{0.003, 0.003, 0.003, 0.003}, []bool{false, false, false, false}}, // the first stops it
		{[]float64{0.009, 0.001, 0.004, 0.003}, []bool{true, true, true, true}},
	} {
		if got := Holm(c.chances, 0.01); !slices.Equal(got, c.want) {
			t.Errorf("%v: %v, want %v", c.chances, got, c.want)
		}
	}
}

// TestSignedRank: the critical values are those of the table in Wilcoxon, Some Rapid
// Approximate Statistical Procedures (1964), for 0.005 on one side.
func TestSignedRank(t *testing.T) {
	for n, critical := range map[int]int{8: 0, 9: 1, 10: 3, 15: 15, 20: 37, 25: 68} {
		if got := signedRank(n, 0.005); got != critical+1 {
			t.Errorf("of %d values: %d, want %d", n, got, critical+1)
		}
	}
	if got := signedRank(7, 0.005); got != 0 {
		t.Errorf("seven values tell nothing at this level, and give %d", got)
	}
}

// The pairwise means are 0, 1, 2, 3, 4, 6, 10, 11, 13 and 20. W is at most 0, 1 or 2 in 1, 2 or 3 of 16 cases.
func TestHodgesLehmann(t *testing.T) {
	for _, c := range []struct {
		level, low, high float64
		ok               bool
	}{{0.06, 0, 20, false}, {1.0 / 16, 0, 20, true}, {2.0 / 16, 1, 13, true}, {3.0 / 16, 2, 11, true}} {
		center, low, high, ok := HodgesLehmann([]float64{6, 0, 20, 2}, c.level)
		if center != 5 || low != c.low || high != c.high || ok != c.ok {
			t.Errorf("%+v: %v in [%v, %v], %v", c, center, low, high, ok)
		}
	}
}
