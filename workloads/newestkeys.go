package workloads

import "interleave/txnproto"

// newestKeys numbers the inserts of all clients, and tracks the newest key that other operations may draw. As in
// YCSB's AcknowledgedCounterGenerator, a key can be drawn once its insert and all earlier ones have ended, whether or
// not they succeeded.
type newestKeys struct {
	next  txnproto.Key // the key of the next insert
	ended frontier
}

func newNewestKeys(initial uint64) *newestKeys {
	return &newestKeys{next: txnproto.Key(initial), ended: frontier{next: txnproto.Key(initial)}}
}

// issue returns the key of a new insert.
func (n *newestKeys) issue() txnproto.Key {
	n.next++
	return n.next - 1
}

// acknowledge records that the inserts among ops have ended. It may be called again for the same ones.
func (n *newestKeys) acknowledge(ops []ycsbOp) {
	for _, op := range ops {
		if op.kind == txnproto.Insert {
			n.ended.finish(op.key)
		}
	}
}

// drawable returns the number of keys that can be drawn.
func (n *newestKeys) drawable() uint64 { return uint64(n.ended.next) }
