package timestamp

import "interleave/txnproto"

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:         "to-thomas",
		Family:       "timestamp ordering",
		Draws:        txnproto.DrawsBegin,
		Promise:      "serializable",
		RealTime:     true,
		Help:         "timestamp ordering with the Thomas write rule: obsolete writes are skipped (counted as skipped-writes)",
		Source:       "Thomas 1979; Bernstein, Goodman 1981 (sec. 4.2)",
		Versioning:   txnproto.VersionByAge,
		DropReadOnly: true, Reads: txnproto.ReadsFinal, Writes: txnproto.WritesDeferrable,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newTO(h, thomas{}) },
	})
}

// thomas is timestamp ordering with the Thomas write rule: a write with TS < W-ts(x) is obsolete,
// and is ignored instead of rejected. The other rules are those of to.go, so a prewrite with
// TS < R-ts(x) is still rejected, and so is a late read-modify-write.
type thomas struct{ basic }

// checkWriteWrite accepts every prewrite. Whether the write is obsolete is not known until it is
// installed, because the younger writer may still abort:
//
//	T2 writes x and prepares. The older T1 writes x. T2 aborts. T1's write must take effect.
func (thomas) checkWriteWrite(*to, *txnproto.Txn, *txnproto.Op, itemID) txnproto.Answer {
	return txnproto.Granted
}

var skippedWrites = txnproto.RegisterCounter(txnproto.Counter{
	Name: "skipped-writes", Help: "obsolete writes skipped under the Thomas write rule", Diagnostic: true,
})

// skipIfObsolete reports whether a younger write of x committed before p did, and if so increments
// skipped-writes. The store has then ignored p, since it keeps the version with the highest timestamp.
func skipIfObsolete(h txnproto.Host, p *prewrite, x *item) bool {
	if p.ts >= x.committedWTS {
		return false
	}
	skippedWrites.Add(h.Stats(), 1)
	return true
}
