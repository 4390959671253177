package lockmgr

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Entries returns the entries of the locked keys, in no particular order. A thin lock stays thin, and is
// represented by a temporary entry.
func (tab *Table) Entries() (entries []*Entry) {
	tab.index.Each(func(k txnproto.Key, id int32) {
		if !isThin(id) {
			entries = append(entries, tab.entries[id])
			return
		}
		e, l := &Entry{Key: k}, thinLock(id)
		e.addHolder(&Request{Txn: tab.Txns[l.slot()], Entry: e}, l.held())
		entries = append(entries, e)
	})
	return entries
}

// Describe formats the table, one line per key in key order. A gap is listed under the key at its
// upper end.
//
//	5: T1 X | waiting: T2 S, T3 S
func (tab *Table) Describe(n *txnproto.Names) string {
	entries := tab.Entries()
	slices.SortFunc(entries, func(a, b *Entry) int { return cmp.Compare(a.Key, b.Key) })
	var b strings.Builder
	for _, e := range entries {
		switch e.Key {
		case Supremum:
			b.WriteString("end:")
		case TableKey:
			b.WriteString("table:")
		default:
			b.WriteString(n.Key(e.Key) + ":")
		}
		sep := " "
		for r := range e.Holders() {
			fmt.Fprintf(&b, "%s%s %v", sep, n.Txn(r.Txn.ID), r.Held)
			sep = ", "
		}
		sep = " | waiting: "
		for r := range e.Waiters() {
			fmt.Fprintf(&b, "%s%s %v", sep, n.Txn(r.Txn.ID), r.Want)
			sep = ", "
		}
		b.WriteByte('\n')
	}
	return b.String()
}
