package suite

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
	"interleave/txnproto/waitlist"
)

// leases has the logical leases of Sundial (Yu et al. 2018), and is the example of
// Protocol.ComputesCommitTS. A version is valid from its wts to its rts. A transaction commits at the
// lowest timestamp that is at least the wts of each version that it reads, and above the rts of each one
// that it overwrites. Unlike the paper, it has no cache, and a writer aborts instead of waiting for a lock.
type leases struct {
	host    txnproto.Host
	floor   txnproto.Timestamp // at least every timestamp of earlier leaders
	written keymap.Ordered[leasedVersion]
	rts     keymap.RangeMax
	locks   keymap.Ordered[*txnproto.Txn] // of writers
	commits int
	txns    []leaseHolder // by slot
	waits   waitlist.List
}

type leasedVersion struct {
	wts    txnproto.Timestamp
	commit int // leases.commits when it was installed
}

type leaseHolder struct {
	reads    []lease
	locked   []txnproto.Key
	prepared bool
}

// lease covers a read of [lo, hi).
type lease struct {
	lo, hi  txnproto.Key
	rts     txnproto.Timestamp // 0 for a scan, which is always renewed
	commits int
}

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "test-leases", Family: "optimistic", Promise: "serializable",
		Help: "for tests: logical leases", Source: "Yu, Xia, Pavlo, Sanchez, Rudolph, Devadas 2018",
		ComputesCommitTS: true,
		DropReadOnly:     true,
		Reads:            txnproto.ReadsTimed,
		New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &leases{host: h, floor: h.NewestTS() + 1, waits: waitlist.New(h)}
		},
	})
}

// Access raises tx.ReadsAt, the branch's lower bound for the commit timestamp.
func (c *leases) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	c.host.Stats().Checks++
	l := lease{lo: op.Key, hi: op.End, commits: c.commits}
	if op.Kind != txnproto.Scan {
		l.hi, l.rts = op.Key+1, max(c.floor, c.rts.At(op.Key))
	}
	for k, writer := range c.locks.Range(l.lo, l.hi) {
		switch {
		case writer == tx:
		case txnproto.BySlot(&c.txns, writer).prepared: // the store may already have its version, but its wts is not set
			return c.waits.Wait(tx, op, writer, k)
		case op.Kind.Writes():
			return txnproto.Abort(txnproto.WriteConflict)
		}
	}
	tx.ReadsAt = max(tx.ReadsAt, c.floor)
	for _, v := range c.written.Range(l.lo, l.hi) {
		tx.ReadsAt = max(tx.ReadsAt, v.wts)
	}
	t := txnproto.BySlot(&c.txns, tx)
	if op.Kind.Reads() {
		t.reads = append(t.reads, l)
	}
	if op.Kind.Writes() {
		tx.ReadsAt = max(tx.ReadsAt, l.rts+1)
		c.lock(tx, op.Key)
	}
	return txnproto.Granted
}

func (c *leases) lock(tx *txnproto.Txn, k txnproto.Key) {
	if t := txnproto.BySlot(&c.txns, tx); !slices.Contains(t.locked, k) {
		t.locked = append(t.locked, k)
		c.locks.Set(k, tx)
	}
}

// Prepare renews the leases that end before tx.CommitTS, which is the same on all shards.
func (c *leases) Prepare(tx *txnproto.Txn) txnproto.Answer {
	if tx.CommitTS > c.host.NewestTS()+1 { // the next leader's floor would not cover it
		return txnproto.Abort(txnproto.LeaderChange)
	}
	t := txnproto.BySlot(&c.txns, tx)
	for _, l := range t.reads {
		if l.rts < tx.CommitTS && !c.renew(tx, l) {
			return txnproto.Abort(txnproto.Validation)
		}
	}
	t.prepared = true
	return txnproto.Granted
}

// renew extends l to tx.CommitTS, unless another transaction has overwritten or locked one of its rows.
func (c *leases) renew(tx *txnproto.Txn, l lease) bool {
	for _, v := range c.written.Range(l.lo, l.hi) {
		if v.commit > l.commits {
			return false
		}
	}
	for _, writer := range c.locks.Range(l.lo, l.hi) {
		if writer != tx {
			return false
		}
	}
	if overwrites := l.rts != 0 && tx.Put(l.lo) != nil; !overwrites && l.lo < l.hi {
		c.rts.Raise(l.lo, l.hi, tx.CommitTS)
	}
	return true
}

// Finish gives each new version the lease [tx.CommitTS, tx.CommitTS].
func (c *leases) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if o == txnproto.Committed {
		c.commits++
		for _, p := range tx.Puts {
			c.written.Set(p.Key, leasedVersion{tx.CommitTS, c.commits})
			c.rts.Raise(p.Key, p.Key+1, tx.CommitTS)
		}
	}
	t := txnproto.BySlot(&c.txns, tx)
	for _, k := range t.locked {
		c.locks.Delete(k)
	}
	*t = leaseHolder{}
	for _, w := range c.waits.Release(tx) {
		if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

func (c *leases) Recover(tx *txnproto.Txn) {
	if tx.CommitTS == 0 {
		panic("a recovered branch has lost its commit timestamp")
	}
	txnproto.BySlot(&c.txns, tx).prepared = true
	for _, p := range tx.Puts {
		c.lock(tx, p.Key)
	}
}
