package charts

import (
	"slices"
	"testing"

	"interleave/reports/render/draw"
)

func TestNegativeTicksLookLikePositiveOnes(t *testing.T) {
	for _, c := range []struct {
		marks []float64
		want  []string
	}{
		{[]float64{-1000, 0, 1000}, []string{"−1,000", "0", "1,000"}},
		{[]float64{-100_000, -50_000, 0, 50_000}, []string{"−100 k", "−50 k", "0", "50 k"}},
	} {
		var got []string
		for _, mark := range c.marks {
			got = append(got, axis{Scale: &draw.Scale{Marks: c.marks}}.label(mark))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
