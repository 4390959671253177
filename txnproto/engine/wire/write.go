package wire

import "interleave/txnproto"

// AfterWrite returns the row that results from the write operation op. The argument before is the row's previous
// value.
func AfterWrite(op *txnproto.Op, before txnproto.Value) txnproto.Row {
	r := txnproto.Row{Key: op.Key, Value: op.Value, Exists: true, Own: true}
	switch op.Kind {
	case txnproto.Write, txnproto.Insert:
	case txnproto.Modify:
		r.Value += before
	case txnproto.Delete:
		r.Value, r.Exists = 0, false
	default:
		panic("wire: not a write: " + op.Kind.String())
	}
	return r
}
