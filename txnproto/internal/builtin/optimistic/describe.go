package optimistic

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Describe implements txnproto.Describer. It lists the history by transaction number, then each
// transaction in its read phase with its start tn and read set.
func (c *occ) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for tn := c.history.first; tn <= c.history.tnc; tn++ {
		w := c.history.at(tn)
		state := "validated"
		switch {
		case w.aborted:
			state = "aborted"
		case !w.prepared():
			state = "committed"
		}
		keys := slices.Sorted(c.history.writers.keys(w.writes))
		fmt.Fprintf(&b, "#%d %s %s, write set %s\n", tn, n.Txn(w.id), state, keyList(n, keys))
	}
	for slot := range c.readPhase.all() {
		t := &c.txns[slot]
		fmt.Fprintf(&b, "%s active since #%d, read set %s", n.Txn(t.id), t.startTN, keyList(n, t.reads))
		for _, r := range t.ranges {
			b.WriteString(" " + n.Range(r.lo, r.hi))
		}
		b.WriteByte('\n')
	}
	return b.String()
}

// Describe implements txnproto.Describer. It lists the prepared transactions by slot, then those
// in their read phase in order of arrival.
func (c *controller) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for i := range c.txns.all {
		t := &c.txns.all[i]
		if !t.prepared {
			continue
		}
		var keys []txnproto.Key
		for j := range t.tx.Puts {
			keys = append(keys, t.tx.Puts[j].Key)
		}
		fmt.Fprintf(&b, "%s validated, write set %s", n.Txn(t.id), keyList(n, keys))
		describeReadSet(&b, n, t)
	}
	for slot := range c.txns.readPhase.all() {
		t := &c.txns.all[slot]
		fmt.Fprintf(&b, "%s active", n.Txn(t.id))
		describeReadSet(&b, n, t)
	}
	return b.String()
}

// Describe implements txnproto.Describer. It adds the timestamps of rows and scanned ranges.
func (c *tictoc) Describe(n *txnproto.Names) string {
	var b strings.Builder
	b.WriteString(c.controller.Describe(n))
	var s txnproto.State
	c.Inspect(&s)
	for _, row := range s.Rows {
		fmt.Fprintf(&b, "%s: WTS=%d RTS=%d\n", n.Key(row.Key), row.WTS, row.RTS)
	}
	for k, ts := range c.scanRTS.Steps() {
		fmt.Fprintf(&b, "scans: from %s RTS=%d\n", n.Key(k), ts)
	}
	return b.String()
}

// Inspect implements txnproto.Inspector.
func (c *tictoc) Inspect(s *txnproto.State) {
	var rows keymap.Ordered[validity]
	c.rows.index.Each(func(k txnproto.Key, i int32) { rows.Set(k, c.rows.all[i]) })
	for k, row, ok := rows.Ceil(0); ok; k, row, ok = rows.Ceil(k + 1) {
		s.Rows = append(s.Rows, txnproto.RowState{Key: k, RTS: txnproto.Timestamp(row.rts), WTS: txnproto.Timestamp(row.wts)})
	}
}

func describeReadSet(b *strings.Builder, n *txnproto.Names, t *txnState) {
	b.WriteString(", read set")
	if len(t.reads)+len(t.ranges) == 0 {
		b.WriteString(" []")
	}
	for i := range t.reads {
		fmt.Fprintf(b, " %s@%d", n.Key(t.reads[i].key), t.reads[i].version)
	}
	for i := range t.ranges {
		b.WriteString(" " + n.Range(t.ranges[i].lo, t.ranges[i].hi))
	}
	b.WriteByte('\n')
}

// keyList formats keys as [x y].
func keyList(n *txnproto.Names, keys []txnproto.Key) string {
	names := make([]string, len(keys))
	for i, k := range keys {
		names[i] = n.Key(k)
	}
	return "[" + strings.Join(names, " ") + "]"
}

func (c *occ) String() string        { return c.Describe(nil) }
func (c *controller) String() string { return c.Describe(nil) }
func (c *tictoc) String() string     { return c.Describe(nil) }

// HoldsLocks implements txnproto.LockReporter. A prepared transaction blocks or aborts
// conflicting ones until it finishes, as a lock holder does.
func (c *controller) HoldsLocks() bool { return c.txns.numPrepared > 0 }

// HoldsLocks implements txnproto.LockReporter; see controller.HoldsLocks.
func (c *occ) HoldsLocks() bool { return c.history.finishedTN() < c.history.tnc }

// Leftover implements conformance.Leaker.
func (c *controller) Leftover() string {
	tt := &c.txns
	if tt.readPhase.empty() && c.reservations.empty() &&
		tt.numPrepared+len(tt.rangeTxns)+tt.writers.heads.Len()+tt.readers.heads.Len()+len(tt.changes.queue) == 0 {
		return ""
	}
	return fmt.Sprintf("in the read phase: %t, %d prepared, %d rows written, %d rows read, %d changes, %d reservations",
		!tt.readPhase.empty(), tt.numPrepared, tt.writers.heads.Len(), tt.readers.heads.Len(), len(tt.changes.queue), len(c.reservations.holders))
}

// Leftover implements conformance.Leaker.
func (c *occForward) Leftover() string {
	if c.activeReads.heads.Len() > 0 || c.activeScanners > 0 {
		return "read set entries without an active transaction"
	}
	return c.controller.Leftover()
}
