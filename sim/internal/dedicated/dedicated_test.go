package dedicated

import (
	"slices"
	"testing"

	"interleave/txnproto"
)

func TestAssign(t *testing.T) {
	for name, c := range map[string]struct {
		weights []float64
		want    []txnproto.ClassID
	}{
		"exact":             {[]float64{1, 2}, []txnproto.ClassID{0, 0, 1, 1, 1, 1}},
		"1.4 rounds down":   {[]float64{1.4, 2.6}, []txnproto.ClassID{0, 1, 1, 1}},
		"1.6 rounds up":     {[]float64{1.6, 2.4}, []txnproto.ClassID{0, 0, 1, 1}},
		"tie":               {[]float64{1, 1}, []txnproto.ClassID{0, 0, 1}},
		"rare class":        {[]float64{1000, 1}, []txnproto.ClassID{0, 0, 1}},
		"class of weight 0": {[]float64{0, 1, 2}, []txnproto.ClassID{1, 2, 2}},
	} {
		if got := Assign(c.weights, len(c.want)); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
