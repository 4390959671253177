package optimistic

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:       "silo",
		Family:     "optimistic",
		Promise:    "serializable",
		RealTime:   true,
		Help:       "Silo OCC: at commit, locks the write set, then validates that the read set is unchanged and not locked by another transaction",
		Source:     "Tu, Zheng, Kohler, Liskov, Madden 2013",
		Departures: []txnproto.Departure{sharding, durableLocks},
		Reads:      txnproto.ReadsValidated,
		Writes:     txnproto.WritesAtPrepare,
		Latches:    &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{{
			Name: "node-keys", Kind: txnproto.ParamInt, Default: "16", Min: 1, Max: 1 << 20,
			Help:  "keys per index leaf, for phantom detection: an insert or delete aborts transactions that scanned the leaf",
			Needs: []*txnproto.ParamNeed{param.Doing(param.InsertsOrDeletes, "a workload with inserts or deletes"), param.Doing(param.Scans, "a workload with scans")},
		}},
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return newSilo(h, txnproto.Key(p.Int("node-keys")))
		},
	})
}

// silo is the commit protocol of Silo (SOSP 2013, sec. 4.4 to 4.6). A record's TID word is
// represented by the row's version in the store and its lock in the txnTable. See "Silo" in
// doc.go for the departures from the paper.
type silo struct {
	controller
	nodeKeys txnproto.Key // a leaf node of the index covers this many consecutive keys
}

func newSilo(h txnproto.Host, nodeKeys txnproto.Key) *silo {
	c := &silo{nodeKeys: nodeKeys}
	c.controller = newController(h, c)
	return c
}

// read waits until the record is unlocked, then adds it to the read set with its TID. A scan also
// adds its range, which stands for the node set: the leaf nodes that the range overlaps.
func (c *silo) read(t *txnState, op *txnproto.Op) txnproto.Answer {
	if c.waitIfLocked(t, op) {
		return txnproto.Waiting
	}
	c.addToReadSet(t, op)
	return txnproto.Granted
}

// validate runs phases 1 and 2 of the commit protocol.
func (c *silo) validate(t *txnState, v *validation) {
	// Phase 1: lock the write set.
	if !c.checkWriteSet(t, v) {
		return
	}
	// Phase 2: validate the read set and the node set.
	c.checkReadSet(t, v)
	for i := 0; i < len(t.ranges) && !v.failed(); i++ {
		c.checkNodeSet(&t.ranges[i], v)
	}
}

// checkReadSet fails if a record's TID has changed since t read it, or another transaction has
// locked the record.
func (c *silo) checkReadSet(t *txnState, v *validation) {
	store := c.host.Store()
	for i := range t.reads {
		r := &t.reads[i]
		c.work.Checks++
		switch {
		case store.Get(r.key).Version != r.version:
			v.fail(txnproto.Validation, r.key)
			return
		case c.txns.locked(r.key):
			v.fail(txnproto.Pending, r.key)
			return
		}
	}
}

// checkNodeSet prevents phantoms. It fails if the version of a scanned leaf node would have changed: a
// key in the node has been inserted or deleted since the scan, or is about to be.
func (c *silo) checkNodeSet(scan *rangeRead, v *validation) {
	for _, change := range c.txns.changes.since(scan.at) {
		c.work.Steps++
		if c.inNodeSet(scan, change.key) {
			v.fail(txnproto.Validation, change.key)
			return
		}
	}
	for _, slot := range c.txns.rangeTxns {
		for _, k := range c.txns.all[slot].structural {
			if c.inNodeSet(scan, k) {
				v.fail(txnproto.Pending, k)
				return
			}
		}
	}
}

// inNodeSet reports whether k belongs to a leaf node that the scan visited.
func (c *silo) inNodeSet(scan *rangeRead, k txnproto.Key) bool {
	node := k / c.nodeKeys
	return scan.lo/c.nodeKeys <= node && node <= (scan.hi-1)/c.nodeKeys
}

func (c *silo) onPrepared(*txnState) {}

// onFinish is phase 3, which needs no code here: the host has installed the writes with new
// versions, which serve as their TIDs, and the controller releases the locks next.
func (c *silo) onFinish(*txnState, txnproto.Outcome) {}
