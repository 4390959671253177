package history

// heldSet determines which transactions of a round are held: those that may still gain an incoming
// edge. A committed transaction is held if
//
//   - it is recent (see horizon), because a transaction that is still running may have read a version
//     that the recent one overwrote;
//   - it is pending: some of its versions have not been installed yet;
//   - it read a version that has not been installed yet, or whose writer is pending; or
//   - it wrote a version after one that is missing or whose writer is pending, because its predecessor in
//     the version order may then change.
//
// The first condition is an estimate, and the others follow from the records. round.load sets the flags
// that follow directly from single records, and heldSet.complete derives the rest.
type heldSet struct {
	held    []bool // by node
	pending []bool // by node: the transaction's outcome or some of its versions may still arrive
	lastSeq []int  // by node: the sequence number of its last record (see window)
	// gapAfter is indexed by the entries of the versionOrder. gapAfter[e] is set if a read saw a version
	// for which the install, or the writer's outcome, has not arrived. That version is either the one in
	// entry e, or lies between e and the next entry.
	gapAfter []bool
}

// reset prepares the set for a round with the given number of nodes.
func (h *heldSet) reset(nodes int) {
	h.held, h.pending, h.lastSeq = zeroed(h.held, nodes), zeroed(h.pending, nodes), zeroed(h.lastSeq, nodes)
}

// complete marks all held nodes. A record is recent if its sequence number (see window) is at least
// cutoff.
func (h *heldSet) complete(g *dsg, w *window, cutoff int) {
	h.holdRecentAndPending(&g.txns, w, cutoff)
	h.holdLaterWriters(&g.versions)
	h.holdReadersOfPending(g)
}

func (h *heldSet) holdRecentAndPending(txns *txnTable, w *window, cutoff int) {
	for node := range txns.committed {
		recent := h.lastSeq[node] >= cutoff && !w.isSettled(node)
		if recent || h.pending[node] {
			h.held[node] = true
			// If the commit record has no count of writes, assume that the transaction may install more
			// versions for as long as it is recent.
			h.pending[node] = h.pending[node] || !txns.writesKnown(node)
		}
	}
}

func (h *heldSet) holdLaterWriters(versions *versionOrder) {
	uncertain := false // an earlier version in this chain is pending or missing
	for entry, writer := range versions.writer {
		if writer == baseWriter {
			uncertain = h.gapAfter[entry]
			continue
		}
		writer &^= intermediate
		h.held[writer] = h.held[writer] || uncertain
		uncertain = uncertain || h.pending[writer] || h.gapAfter[entry]
	}
}

// holdReadersOfPending holds each transaction that read a version of a committed writer whose installs
// are incomplete. That writer may still install a later version of the key, which would turn the read
// into a G1b.
func (h *heldSet) holdReadersOfPending(g *dsg) {
	holdIfPending := func(node, slot uint32, _ Key) {
		if writer := g.versions.writer[slot&^outside]; writer < g.txns.committed && h.pending[writer] {
			h.held[node] = true
		}
	}
	for _, read := range g.reads {
		holdIfPending(read.node, read.at, 0)
	}
	g.source.eachScannedKey(holdIfPending)
}

// keepUncommitted sets keep for the transactions that have no outcome yet or aborted recently. They
// are not part of the graph, but more of their records may arrive.
func (h *heldSet) keepUncommitted(txns *txnTable, cutoff int, keep []bool) {
	for node := int(txns.committed); node < len(keep); node++ {
		keep[node] = keep[node] || h.pending[node] || h.lastSeq[node] >= cutoff
	}
}
