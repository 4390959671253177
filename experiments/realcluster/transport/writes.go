package transport

import (
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// These functions define what the operations of a message do. A shard needs them, and so does a client that works on
// its own copies of rows.

// WriteOf returns what op writes to a row. It reports false for an insert of a row that exists.
func WriteOf(op *txnproto.Op, before txnproto.Row) (_ txnproto.Put, allowed bool) {
	switch op.Kind {
	case txnproto.Delete:
		return txnproto.Put{Key: op.Key, Deleted: true}, true
	case txnproto.Modify:
		return txnproto.Put{Key: op.Key, Value: before.Value + op.Value}, true
	default:
		return txnproto.Put{Key: op.Key, Value: op.Value}, op.Kind != txnproto.Insert || !before.Exists
	}
}

// OwnRow returns an uncommitted write as its own transaction reads it.
func OwnRow(p txnproto.Put) txnproto.Row {
	return txnproto.Row{Key: p.Key, Value: p.Value, Exists: !p.Deleted, Own: true}
}

// WithOwnWrites merges a transaction's uncommitted writes into the sorted rows of its scan.
func WithOwnWrites(scan *txnproto.Op, rows []txnproto.Row, puts []txnproto.Put) []txnproto.Row {
	for _, p := range puts {
		if scan.Key <= p.Key && p.Key < scan.End {
			rows = storage.Overlay(rows, OwnRow(p))
		}
	}
	return rows
}
