//go:build slow

package schedule

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

// TestLargest: schedules at the bounds are classified and drawn.
func TestLargest(t *testing.T) {
	r := rand.New(rand.NewPCG(17, 18))
	var same, mixed []Op
	for i := range MaxOps {
		op := Op{Kind: Write, Txn: Txn(i % MaxTxns), Item: "x"}
		same = append(same, op)
		op.Item = Item(fmt.Sprint("x", r.IntN(40)))
		if r.IntN(2) == 0 {
			op.Kind = Read
		}
		mixed = append(mixed, op)
	}
	for _, ops := range [][]Op{same, mixed} {
		s, err := New(nil, ops)
		if err != nil {
			t.Fatal(err)
		}
		c := Classify(s, Options{})
		if c.Finding(ConflictSerializable).Holds != No || c.Finding(ViewSerializable).Holds == Yes {
			t.Errorf("%v %v", c.Finding(ConflictSerializable), c.Finding(ViewSerializable))
		}
		elements(t, c.GraphSVG())
		elements(t, TimelineSVG(s))
	}
}
