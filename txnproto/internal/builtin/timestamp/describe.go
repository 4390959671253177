package timestamp

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Describe implements txnproto.Describer. It lists each item's timestamps and prewrites, youngest
// first, and then the R-ts of scanned ranges.
func (c *to) Describe(n *txnproto.Names) string {
	return describeItems(&c.items, n) + describeRanges("scans", &c.scanRTS, n)
}

// Describe implements txnproto.Describer. It lists each key's versions, newest first, and then the
// R-ts of scanned ranges.
func (c *mvto) Describe(n *txnproto.Names) string {
	return describeVersions(&c.versions, n) + describeRanges("scans", &c.scanRTS, n)
}

func (c *to) String() string {
	return describeItems(&c.items, nil) + describeRanges("ranges", &c.scanRTS, nil)
}

func (c *mvto) String() string {
	return describeVersions(&c.versions, nil) + describeRanges("ranges", &c.scanRTS, nil)
}

// Inspect implements txnproto.Inspector. A row's R-ts includes that of the scans that cover it.
func (c *to) Inspect(s *txnproto.State) {
	for _, k := range sortedKeys(&c.items.index) {
		x := c.items.find(k)
		row := txnproto.RowState{Key: k, RTS: max(c.items.at(x).rts, c.scanRTS.At(k)), WTS: c.variant.wts(&c.items, x)}
		for p := c.items.at(x).youngest; p != 0; p = c.items.prewrites[p].older {
			row.Uncommitted = append(row.Uncommitted, c.items.prewrites[p].tx.ID)
		}
		s.Rows = append(s.Rows, row)
	}
}

// Inspect implements txnproto.Inspector. The base version, which stands for all collected ones, has W-ts 0.
func (c *mvto) Inspect(s *txnproto.State) {
	for _, k := range sortedKeys(&c.versions.index) {
		chain := &c.versions.chains[c.versions.index.Get(k)]
		s.Rows = append(s.Rows, txnproto.RowState{Key: k, RTS: chain.baseRTS})
		from := len(s.Rows)
		for v := chain.newest; v != 0; v = c.versions.all[v].older {
			row := txnproto.RowState{Key: k, RTS: c.versions.all[v].rts, WTS: c.versions.all[v].wts}
			if writer := c.versions.uncommittedWriter(v); writer != nil {
				row.Uncommitted = []txnproto.TxnID{writer.ID}
			}
			s.Rows = slices.Insert(s.Rows, from, row)
		}
	}
}

func describeItems(s *items, n *txnproto.Names) string {
	var b strings.Builder
	for _, k := range sortedKeys(&s.index) {
		x := s.find(k)
		fmt.Fprintf(&b, "%s: RTS=%d WTS=%d", n.Key(k), s.at(x).rts, s.preparedWTS(x))
		sep := " uncommitted: "
		for p := s.at(x).youngest; p != 0; p = s.prewrites[p].older {
			b.WriteString(sep + n.Txn(s.prewrites[p].tx.ID))
			sep = ", "
		}
		b.WriteByte('\n')
	}
	return b.String()
}

func describeVersions(s *versions, n *txnproto.Names) string {
	var b strings.Builder
	for _, k := range sortedKeys(&s.index) {
		chain := &s.chains[s.index.Get(k)]
		b.WriteString(n.Key(k) + ":")
		for v := chain.newest; v != 0; v = s.all[v].older {
			fmt.Fprintf(&b, " v%d RTS=%d", s.all[v].wts, s.all[v].rts)
			if writer := s.uncommittedWriter(v); writer != nil {
				b.WriteString(" uncommitted: " + n.Txn(writer.ID))
			}
			b.WriteByte(',')
		}
		fmt.Fprintf(&b, " base RTS=%d\n", chain.baseRTS)
	}
	return b.String()
}

// describeRanges lists the keys at which the R-ts of scanned ranges changes.
func describeRanges(title string, r *keymap.RangeMax, n *txnproto.Names) string {
	var b strings.Builder
	for k, ts := range r.Steps() {
		fmt.Fprintf(&b, " from %s RTS=%d", n.Key(k), ts)
	}
	if b.Len() == 0 {
		return ""
	}
	return title + ":" + b.String() + "\n"
}

func sortedKeys(m *keymap.Map) []txnproto.Key {
	var keys []txnproto.Key
	m.Each(func(k txnproto.Key, _ int32) { keys = append(keys, k) })
	slices.Sort(keys)
	return keys
}

// HoldsLocks implements txnproto.LockReporter. A prewrite blocks younger readers, as a lock does.
func (c *to) HoldsLocks() bool {
	return slices.ContainsFunc(c.items.byTxn, func(p prewriteID) bool { return p != 0 })
}

// HoldsLocks implements txnproto.LockReporter. An uncommitted version blocks younger readers.
func (c *mvto) HoldsLocks() bool { return c.versions.uncommittedKeys.Len() > 0 }
