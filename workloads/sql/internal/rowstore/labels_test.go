package rowstore

import (
	"math/rand/v2"
	"testing"

	"interleave/workloads/sql/internal/value"
)

func TestLabelsKeepOrderWhenTheyRunOut(t *testing.T) {
	var l Labels
	r := rand.New(rand.NewPCG(2, 2))
	seen := map[[2]uint64]*Label{}
	for range 2000 {
		tuple, s := []value.Value{value.NewInt(r.Int64N(30)), value.NewInt(r.Int64N(30))}, Side(r.IntN(3)-1)
		if s != Exactly {
			tuple = tuple[:1+r.IntN(2)]
		}
		x := l.LabelOf(tuple, s, 64)
		if other := seen[[2]uint64{x.Value, x.Rank}]; x.side == Exactly {
			if other != nil && other != x {
				t.Fatalf("%v and %v have one key", x.Tuple, other.Tuple)
			}
			seen[[2]uint64{x.Value, x.Rank}] = x
		}
	}
	previous := uint64(0)
	l.tree.(*labelTree).Scan(func(x *Label) bool {
		if x.Value < previous || x.Value >= 64 {
			t.Fatalf("%v has label %d after %d", x.Tuple, x.Value, previous)
		}
		previous = x.Value
		return true
	})
}

func TestLabelsLastForCommonInsertionOrders(t *testing.T) {
	const n = 20_000
	for name, tuple := range map[string]func(i int64) []value.Value{
		"ascending":    func(i int64) []value.Value { return []value.Value{value.NewInt(i)} },
		"descending":   func(i int64) []value.Value { return []value.Value{value.NewInt(-i)} },
		"lines":        func(i int64) []value.Value { return []value.Value{value.NewInt(i / 10), value.NewInt(i % 10)} },
		"queues":       func(i int64) []value.Value { return []value.Value{value.NewInt(i % 10), value.NewInt(i)} },
		"out of order": func(i int64) []value.Value { return []value.Value{value.NewInt(i - i%8 + i*5%8)} },
		"loaded, then appended": func(i int64) []value.Value {
			if i < n/2 {
				return []value.Value{value.NewInt(i / 1000), value.NewInt(i)}
			}
			return []value.Value{value.NewInt(i % 10), value.NewInt(i)}
		},
	} {
		var l Labels
		for i := range int64(n) {
			l.LabelOf(tuple(i), Exactly, 1<<32)
		}
		if len(l.Counts) > 0 {
			t.Errorf("%s: %d labels are shared", name, len(l.Counts))
		}
	}
}

func TestLabelsLastBelowTheBoundOfAPoll(t *testing.T) {
	var l Labels
	for i := range int64(20_000) {
		if l.LabelOf([]value.Value{value.NewInt(0), value.NewInt(i - i%8 + i*5%8)}, Exactly, 1<<32); i == 5_000 {
			l.LabelOf([]value.Value{value.NewInt(0)}, After, 1<<32)
		}
	}
	if len(l.Counts) > 0 {
		t.Errorf("%d labels are shared", len(l.Counts))
	}
}
