package polaris

import (
	"iter"
	"slices"

	"interleave/txnproto"
)

// The latches and read protection of prepared transactions, and starvation avoidance for their waiters.
// See "Sharding and replication" in the package comment.

// latch latches the write set of t and, if t spans shards, protects its read set.
func (c *controller) latch(t *txn) {
	c.stopWaiting(t)
	t.prepared, t.protectsReads = true, c.host.Shards() > 1 && !t.Alone
	c.prepared = append(c.prepared, t)
	for i := range t.Puts {
		c.records.get(t.Puts[i].Key).latch = t
	}
	if t.protectsReads {
		for _, read := range t.readSet {
			r := c.records.get(read.key)
			r.readers = append(r.readers, t)
		}
	}
}

// unlatch undoes latch, if t has prepared.
func (c *controller) unlatch(t *txn) {
	if !t.prepared {
		return
	}
	at := slices.Index(c.prepared, t)
	c.prepared = slices.Delete(c.prepared, at, at+1)
	for i := range t.Puts {
		c.records.get(t.Puts[i].Key).latch = nil
		c.records.dropIfUnused(t.Puts[i].Key)
	}
	if t.protectsReads {
		for _, read := range t.readSet {
			r := c.records.get(read.key)
			r.readers = without(r.readers, t)
			c.records.dropIfUnused(read.key)
		}
	}
}

// preparedOn yields the prepared transactions that keep a writer from latching k.
func (c *controller) preparedOn(k txnproto.Key) iter.Seq[*txn] {
	return func(yield func(*txn) bool) {
		if r := c.records.find(k); r != nil {
			if r.latch != nil && !yield(r.latch) {
				return
			}
			for _, reader := range r.readers {
				if !yield(reader) {
					return
				}
			}
		}
		for _, scanner := range c.ranges.txns {
			if scanner.protectsReads && scanner.scanned(k) && !yield(scanner) {
				return
			}
		}
	}
}

// latchHolderIn returns a transaction that has latched a key in the range, and that key.
func (c *controller) latchHolderIn(keys keyRange) (*txn, txnproto.Key) {
	for _, t := range c.prepared {
		for i := range t.Puts {
			if k := t.Puts[i].Key; keys.contains(k) {
				return t, k
			}
		}
	}
	return nil, 0
}

// maxWaits is how often a transaction may wait in Prepare before it counts as starving. Protocol silo
// has the same threshold.
const maxWaits = 4

// countWait records that t waits in Prepare. With one shard, no reads are protected, so t cannot starve
// behind readers.
func (c *controller) countWait(t *txn) {
	if t.waits++; t.waits == maxWaits+1 && c.host.Shards() > 1 {
		c.starving = append(c.starving, t)
	}
}

func (c *controller) stopWaiting(t *txn) {
	if t.waits > maxWaits {
		c.starving = without(c.starving, t)
	}
}

// overtakesStarving returns a key on which t, once prepared, would block a starving transaction that
// has a higher priority or is older.
func (c *controller) overtakesStarving(t *txn) (txnproto.Key, bool) {
	for _, s := range c.starving {
		if compare(s, t) >= 0 {
			continue
		}
		for i := range s.Puts {
			k := s.Puts[i].Key
			if t.Put(k) != nil || t.scanned(k) || slices.ContainsFunc(t.readSet, func(r read) bool { return r.key == k }) {
				return k, true
			}
		}
	}
	return 0, false
}

// HoldsLocks implements txnproto.LockReporter.
func (c *controller) HoldsLocks() bool {
	return len(c.prepared) > 0 || c.records.index.Len() > 0 ||
		slices.ContainsFunc(c.ranges.txns, func(t *txn) bool { return t.prio > 0 })
}
