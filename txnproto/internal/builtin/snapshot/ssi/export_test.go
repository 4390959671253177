package ssi

import "fmt"

// Leftover prunes every finished transaction, and describes what remains.
func (t *Tracker) Leftover() string {
	t.prune(never)
	g := &t.graph
	counts := [...]int{
		len(g.txns) - 1 - len(g.freeTxns), len(g.edges) - 1 - len(g.freeEdges),
		t.siread.rows.hashed.Len(), len(t.siread.scanners), t.writers.ordered.Len(),
	}
	if counts == [len(counts)]int{} {
		return ""
	}
	return fmt.Sprintf("records, edges, locked rows, scanners and written rows: %v\n%s", counts, t.Describe(nil))
}
