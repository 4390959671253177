package timestamp

import (
	"fmt"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Describe implements txnproto.Describer: read and write timestamps and pending
// writes by key, and the read timestamps that scans have left on ranges.
func (c *basic) Describe(n *txnproto.Names) string {
	return c.items.describeNamed(c, n) + describeRanges("scans", &c.ranges, n)
}

// Describe implements txnproto.Describer: of each key its versions by the timestamps of
// their writers, the youngest first, with the read timestamp of each.
func (c *multiversion) Describe(n *txnproto.Names) string {
	return c.versions.describe(c, n) + describeRanges("scans", &c.ranges, n)
}

// describeRanges writes where the read timestamp of ranges changes.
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
