package suite

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// Anomaly is something that a level may allow, with programs that show it in some
// interleaving under every protocol that does not prevent it (Protocol.Anomalies).
type Anomaly struct {
	Name     string
	Kind     history.Kind // what kindOf says of it
	Source   string
	Programs [][]txnproto.Op
}

type ops = []txnproto.Op

func read(k txnproto.Key) txnproto.Op  { return txnproto.Op{Kind: txnproto.Read, Key: k} }
func write(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Write, Key: k, Value: 1} }

func insert(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Insert, Key: k, Value: 1} }

func scan(lo, hi txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Scan, Key: lo, End: hi} }

// Anomalies are those of the textbooks, weakest level first. Rows 1 and 2 exist, rows 3
// and 4 do not.
func Anomalies() []Anomaly {
	return []Anomaly{
		{
			"dirty write", history.G0, "Berenson et al. 1995, P0",
			[][]txnproto.Op{ops{write(1), write(2)}, ops{write(2), write(1)}},
		},
		{
			"aborted read", history.G1a, "Berenson et al. 1995, A1; Adya 1999, G1a",
			[][]txnproto.Op{ops{write(1), mockhost.RollBack}, ops{read(1)}},
		},
		{
			"dirty read", history.G1b, "Berenson et al. 1995, P1",
			[][]txnproto.Op{ops{write(1), write(1)}, ops{read(1), read(2)}},
		},
		{
			"circular flow", history.G1c, "Adya 1999, G1c",
			[][]txnproto.Op{ops{write(1), read(2)}, ops{write(2), read(1)}},
		},
		{
			"read skew", history.GSingle, "Berenson et al. 1995, A5A, and P2",
			[][]txnproto.Op{ops{read(1), read(2)}, ops{write(1), write(2)}},
		},
		{
			"lost update", history.LostUpdate, "Berenson et al. 1995, P4",
			[][]txnproto.Op{ops{read(1), write(1)}, ops{read(1), write(1)}},
		},
		{
			"write skew", history.G2Item, "Berenson et al. 1995, A5B",
			[][]txnproto.Op{ops{read(1), read(2), write(1)}, ops{read(1), read(2), write(2)}},
		},
		{
			"phantom", history.G2, "Berenson et al. 1995, A3, as write skew between two inserts",
			[][]txnproto.Op{ops{scan(3, 5), insert(3)}, ops{scan(3, 5), insert(4)}},
		},
	}
}

// kindOf is what the checker calls a, but that every cycle for which a scan must have missed
// an insert or a delete is a phantom, also one that the checker counts as read skew: it takes
// locks on ranges to prevent it, and repeatable read allows it.
func kindOf(a *history.Anomaly) history.Kind {
	if slices.ContainsFunc(a.Cycle, func(e history.Edge) bool { return e.Kind == history.PredicateRW }) {
		return history.G2
	}
	return a.Kind
}
