package aria

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Describe implements txnproto.Describer: the phase, and its transactions in TID order.
func (c *controller) Describe(n *txnproto.Names) string {
	open := slices.SortedFunc(c.branches.all(), func(a, b *txn) int { return a.tid.compare(b.tid) })
	if len(open)+c.fallback.open == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString(phaseNames[c.phase] + "\n")
	for _, t := range open {
		b.WriteString(n.Txn(t.tx.ID) + " " + t.state())
		if t.executed() {
			b.WriteString(", " + describeSets(n, t.accesses))
		}
		b.WriteByte('\n')
	}
	for _, r := range c.fallback.reruns {
		if r.branch == nil && !r.released {
			fmt.Fprintf(&b, "%s awaited for a rerun, %s\n", n.Txn(r.tid.attempt), describeSets(n, r.accesses))
		}
	}
	return b.String()
}

var phaseNames = [...]string{
	recoveryPhase: "recovery", executionPhase: "execution phase", sealedPhase: "execution phase, batch sealed",
	commitPhase: "commit phase", fallbackPhase: "fallback phase",
}

func (t *txn) state() string {
	switch {
	case t.prepared:
		return "committing"
	case t.committing:
		return "waits for the commit phase"
	case t.blocked == nil:
		return "executing"
	case t.inFallback:
		return "waits for its locks"
	default:
		return "waits for the next batch"
	}
}

func describeSets(n *txnproto.Names, accesses []access) string {
	var reads, writes []string
	for _, a := range accesses {
		name := n.Key(a.lo)
		if !a.isRow() {
			name = n.Range(a.lo, a.hi)
		}
		if a.read && !slices.Contains(reads, name) {
			reads = append(reads, name)
		}
		if a.write && !slices.Contains(writes, name) {
			writes = append(writes, name)
		}
	}
	return fmt.Sprintf("read set %v, write set %v", reads, writes)
}

// TimerName implements txnproto.TimerNamer.
func (c *controller) TimerName(uint64) string { return "batch timeout" }

// HoldsLocks implements txnproto.LockReporter. Outside the execution phase, the whole shard is locked.
func (c *controller) HoldsLocks() bool { return c.phase >= commitPhase && !c.barrier.reported }

// Leftover implements conformance.Leaker.
func (c *controller) Leftover() string {
	if c.phase > executionPhase || c.branches.awaited != 0 {
		return fmt.Sprintf("%s, waiting for %d branches and %d reruns", phaseNames[c.phase], c.branches.awaited, c.fallback.open)
	}
	return ""
}
