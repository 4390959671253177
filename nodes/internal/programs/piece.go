package programs

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// RunPiece executes those operations of a txnproto.Separable program whose rows are local, and are thus in set.
func RunPiece(ops []txnproto.Op, set *commit.ReadSet, isLocal func(txnproto.Key) bool) wire.Ran {
	ran := wire.Ran{Outcome: txnproto.Committed}
	var accessed []txnproto.Key
	for i := range ops {
		op := &ops[i]
		if op.Kind == txnproto.Scan || !isLocal(op.Key) {
			continue
		}
		if slices.Contains(accessed, op.Key) {
			ran.Revisited = append(ran.Revisited, op.Key)
		}
		if accessed = append(accessed, op.Key); !op.Kind.Writes() {
			continue
		}
		at, written := slices.BinarySearchFunc(ran.Puts, op.Key, func(p txnproto.Put, k txnproto.Key) int { return cmp.Compare(p.Key, k) })
		if !written {
			ran.Puts = slices.Insert(ran.Puts, at, txnproto.Put{Key: op.Key, Value: valueOf(set, op.Key)})
		}
		row := wire.AfterWrite(op, ran.Puts[at].Value)
		ran.Puts[at].Value, ran.Puts[at].Deleted = row.Value, !row.Exists
	}
	return ran
}

func valueOf(set *commit.ReadSet, k txnproto.Key) txnproto.Value {
	if at := slices.IndexFunc(set.Rows, func(r txnproto.Row) bool { return r.Key == k && r.Exists }); at >= 0 {
		return set.Rows[at].Value
	}
	return 0
}
