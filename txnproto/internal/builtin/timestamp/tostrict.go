package timestamp

import "interleave/txnproto"

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:         "to-strict",
		Family:       "timestamp ordering",
		Draws:        txnproto.DrawsBegin,
		Promise:      "serializable",
		RealTime:     true,
		Help:         "strict timestamp ordering: reads and writes wait until the row's last writer commits or aborts",
		Source:       "Bernstein, Hadzilacos, Goodman 1987 (sec. 4.2)",
		DropReadOnly: true, Reads: txnproto.ReadsFinal, Writes: txnproto.WritesDeferrable,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newTO(h, strict{}) },
	})
}

// strict is strict timestamp ordering (Bernstein, Hadzilacos and Goodman 1987, sec. 4.2). It
// behaves as if items were updated in place: a write sets W-ts(x) at once, and younger reads and
// writes of x wait until the writer commits or aborts. The other rules are those of to.go, under
// which reads already wait.
type strict struct{}

// wts returns W-ts(x), which includes every accepted prewrite.
func (strict) wts(s *items, x itemID) txnproto.Timestamp {
	if writer := s.youngestPrewriter(x); writer != nil {
		return max(s.at(x).committedWTS, writer.TS)
	}
	return s.at(x).committedWTS
}

// checkWriteWrite rejects a prewrite if a younger transaction has written x, and delays it while
// an older write is uncommitted. An item therefore has at most one prewrite.
func (s strict) checkWriteWrite(c *to, tx *txnproto.Txn, op *txnproto.Op, x itemID) txnproto.Answer {
	if wts := s.wts(&c.items, x); tx.TS < wts {
		return rejectBelowWTS(c.host, tx, op.Key, wts)
	}
	if writer := c.items.youngestPrewriter(x); writer != nil {
		return c.waits.waitFor(writer, tx, op, op.Key)
	}
	return txnproto.Granted
}
