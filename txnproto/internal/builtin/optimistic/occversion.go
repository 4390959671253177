package optimistic

import "interleave/txnproto"

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:         "occ-version",
		Family:       "optimistic",
		Promise:      "read-committed",
		Anomalies:    []string{"read skew", "write skew", "phantom"},
		Help:         "optimistic locking with a version column: validates only rows that are read and then written; prevents lost updates but allows write skew",
		Source:       "application practice: update … where version = …; Kung, Robinson 1981, for rows written only",
		Departures:   []txnproto.Departure{sharding},
		DropReadOnly: true, Reads: txnproto.ReadsFinal,
		Writes:  txnproto.WritesAtPrepare,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newOCCVersion(h) },
	})
}

// occVersion is optimistic locking as applications do it, with a compare-and-swap on a version
// column: a row that a transaction reads and then writes must still have the version that was
// read. Rows that are only read are not validated, so read skew and write skew are possible.
// It also prevents lost updates, but read committed is the strongest level of the isolation
// checker that it satisfies.
type occVersion struct{ controller }

func newOCCVersion(h txnproto.Host) *occVersion {
	c := &occVersion{}
	c.controller = newController(h, c)
	c.protectReads = false
	return c
}

// read records the committed version of each row, and never blocks.
func (c *occVersion) read(t *txnState, op *txnproto.Op) txnproto.Answer {
	c.addToReadSet(t, op)
	return txnproto.Granted
}

// validate locks the write set, as UPDATE does, and then compares the versions.
func (c *occVersion) validate(t *txnState, v *validation) {
	if !c.checkWriteSet(t, v) {
		return
	}
	for i := range t.tx.Puts {
		if k := t.tx.Puts[i].Key; c.changedSinceRead(t, k) {
			v.fail(txnproto.Validation, k)
			return
		}
	}
}

// changedSinceRead reports whether t has read k, and k has been written since. That includes a key
// that was absent when t scanned it, even if it has been inserted and deleted again.
func (c *occVersion) changedSinceRead(t *txnState, k txnproto.Key) bool {
	current := c.host.Store().Get(k).Version
	for i := range t.reads {
		if r := &t.reads[i]; r.key == k && r.version != current {
			return true
		}
	}
	for i := range t.ranges {
		if scan := &t.ranges[i]; scan.contains(k) {
			for _, change := range c.txns.changes.since(scan.at) {
				if change.key == k {
					return true
				}
			}
		}
	}
	return false
}

func (c *occVersion) onPrepared(*txnState) {}

func (c *occVersion) onFinish(*txnState, txnproto.Outcome) {}
