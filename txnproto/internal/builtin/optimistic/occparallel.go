package optimistic

import "interleave/txnproto"

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:       "occ-parallel",
		Family:     "optimistic",
		Promise:    "serializable",
		RealTime:   true,
		Help:       "OCC with parallel backward validation: also aborts on a write-write conflict with a transaction that is still committing",
		Source:     "Kung, Robinson 1981, sec. 5",
		Departures: []txnproto.Departure{sharding},
		Reads:      txnproto.ReadsValidated,
		Writes:     txnproto.WritesAtPrepare,
		Latches:    &txnproto.Latches{Access: true, Install: true},
		New:        func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &occParallel{*newOCC(h)} },
	})
}

// occParallel is Kung and Robinson's parallel validation (sec. 5), which lets write phases
// overlap. The paper's active set, the transactions that are validated but have not finished
// writing, is the set of prepared transactions. The read and write phases are those of occ.
type occParallel struct{ occ }

// Prepare is the validation phase. As in the paper, every conflict is an abort.
func (c *occParallel) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.state(tx)
	v := validation{tx: tx, policy: noWait}

	// The read set must not intersect the write set of a transaction that has committed
	// since start tn, or is in the active set.
	if c.checkReadSet(t, &v); v.failed() {
		return v.abort
	}
	// Nor may the write set intersect that of a transaction in the active set.
	if c.checkWriteSet(t, &v); v.failed() {
		return v.abort
	}
	c.assignTN(t)
	return txnproto.Granted
}
