package maat

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto"
)

// Describe implements txnproto.Describer: the time table with the soft locks, then the rows' timestamps.
func (c *controller) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for _, t := range c.timeTable {
		if t != nil && t.tx != nil {
			t.describe(&b, n)
		}
	}
	for k, row := range c.timestamps.rows.Range(0, math.MaxUint64) {
		fmt.Fprintf(&b, "%s: WTS=%d RTS=%d\n", n.Key(k), row.write, row.read)
	}
	var lo txnproto.Key
	var rts txnproto.Timestamp
	for hi, next := range c.timestamps.scans.Steps() {
		if rts != 0 {
			fmt.Fprintf(&b, "%s: RTS=%d\n", n.Range(lo, hi), rts)
		}
		lo, rts = hi, next
	}
	return b.String()
}

// Inspect implements txnproto.Inspector. It reports the rows' timestamps.
func (c *controller) Inspect(s *txnproto.State) {
	for k, row := range c.timestamps.rows.Range(0, math.MaxUint64) {
		s.Rows = append(s.Rows, txnproto.RowState{Key: k, RTS: row.read, WTS: row.write})
	}
}

func (t *txn) describe(b *strings.Builder, n *txnproto.Names) {
	state := "running"
	if t.validated {
		state = "validated"
	}
	fmt.Fprintf(b, "%s %s, range %v, soft locks:", n.Txn(t.tx.ID), state, t.bounds)
	for _, s := range t.reads {
		if s.isRow() {
			fmt.Fprintf(b, " R(%s)", n.Key(s.lo))
		} else {
			fmt.Fprintf(b, " R%s", n.Range(s.lo, s.hi))
		}
	}
	for _, k := range t.writes {
		fmt.Fprintf(b, " W(%s)", n.Key(k))
	}
	b.WriteByte('\n')
}

// String returns the range as [3, 7], or [3, inf].
func (b bounds) String() string {
	text := func(ts txnproto.Timestamp) string {
		if ts >= infinity {
			return "inf"
		}
		return strconv.FormatUint(uint64(ts), 10)
	}
	if b.empty() {
		return "empty"
	}
	return "[" + text(b.lower) + ", " + text(b.upper) + "]"
}

// HoldsLocks implements txnproto.LockReporter. The range of a validated transaction can abort others.
func (c *controller) HoldsLocks() bool {
	return slices.ContainsFunc(c.timeTable, func(t *txn) bool { return t != nil && t.validated })
}

// Leftover implements conformance.Leaker.
func (c *controller) Leftover() string {
	if n := c.locks.rows.Len() + len(c.locks.scans); n > 0 {
		return fmt.Sprintf("soft locks on %d rows or ranges", n)
	}
	return ""
}
