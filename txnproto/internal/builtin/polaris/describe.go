package polaris

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Describe implements txnproto.Describer: the open transactions, and then the records.
func (c *controller) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for _, t := range c.txns {
		if t == nil || t.Txn == nil {
			continue
		}
		var reads []string
		for _, r := range t.readSet {
			reads = append(reads, fmt.Sprintf("%s@%d", n.Key(r.key), r.dataVersion))
		}
		for _, r := range t.ranges {
			reads = append(reads, n.Range(r.lo, r.hi))
		}
		fmt.Fprintf(&b, "%s priority %d, read set %v\n", n.Txn(t.ID), t.prio, reads)
	}
	var keys []txnproto.Key
	c.records.index.Each(func(k txnproto.Key, _ int32) { keys = append(keys, k) })
	slices.Sort(keys)
	for _, k := range keys {
		r := c.records.find(k)
		var parts []string
		if r.refCount > 0 {
			parts = append(parts, fmt.Sprintf("reserved at priority %d", r.prio))
		}
		if r.latch != nil {
			parts = append(parts, "latched by "+n.Txn(r.latch.ID))
		}
		for _, t := range r.readers {
			parts = append(parts, "validated by "+n.Txn(t.ID))
		}
		fmt.Fprintf(&b, "%s: %s\n", n.Key(k), strings.Join(parts, ", "))
	}
	return b.String()
}

// String formats the state for scripted tests.
func (c *controller) String() string { return c.Describe(nil) }

// Leftover implements conformance.Leaker.
func (c *controller) Leftover() string {
	if n := len(c.prepared) + len(c.starving) + len(c.ranges.txns); n > 0 {
		return fmt.Sprintf("%d list entries", n)
	}
	return c.String()
}
