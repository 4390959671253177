//go:build slow

package schedulesvg

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"interleave/txnproto/schedule"
)

// TestLargest: schedules at the bounds are classified and drawn.
func TestLargest(t *testing.T) {
	r := rand.New(rand.NewPCG(17, 18))
	var same, mixed []schedule.Op
	for i := range schedule.MaxOps {
		op := schedule.Op{Kind: schedule.Write, Txn: schedule.Txn(i % schedule.MaxTxns), Item: "x"}
		same = append(same, op)
		op.Item = schedule.Item(fmt.Sprint("x", r.IntN(40)))
		if r.IntN(2) == 0 {
			op.Kind = schedule.Read
		}
		mixed = append(mixed, op)
	}
	for _, ops := range [][]schedule.Op{same, mixed} {
		s, err := schedule.New(nil, ops)
		if err != nil {
			t.Fatal(err)
		}
		c := schedule.Classify(s, schedule.Options{})
		if c.Finding(schedule.ConflictSerializable).Holds != schedule.No || c.Finding(schedule.ViewSerializable).Holds == schedule.Yes {
			t.Errorf("%v %v", c.Finding(schedule.ConflictSerializable), c.Finding(schedule.ViewSerializable))
		}
		elements(t, Precedence(c))
		elements(t, Timeline(s))
	}
}
