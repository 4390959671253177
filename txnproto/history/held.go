package history

// heldSet determines which transactions the online check must not discard yet, because they may still gain an
// incoming edge in the serialization graph. Such a transaction is called held. A committed transaction is held if
//
//   - it committed recently, as estimated by horizon.cutoff, because a transaction that is still running may
//     have read a version that it overwrote;
//   - it is pending: some of its versions have not been installed yet;
//   - it read a version that has not been installed yet, or whose writer is pending; or
//   - it wrote a version after one that is missing or whose writer is pending, because its predecessor in
//     the version order may then change.
//
// The first condition is an estimate, and the others follow from the records. round.load sets the flags
// that follow directly from single records, and heldSet.complete derives the rest.
type heldSet struct {
	// held[n] is true if transaction n of the graph may still gain an incoming edge.
	held []bool
	// pending[n] is true if the outcome of transaction n of the graph, or some of its versions, may still arrive.
	pending []bool
	// lastSeq[n] is the number of commits that arrived before the last record of transaction n of the graph.
	lastSeq []int
	// gapAfter marks the places where the version order is incomplete. gapAfter[e] is set if a read saw a version
	// whose install record, or whose writer's outcome, has not arrived. That version is either entry e of the
	// versionOrder, or lies between entry e and the next entry.
	gapAfter []bool
}

// reset clears the per-transaction slices, and sizes them for a graph with the given number of nodes.
func (h *heldSet) reset(nodes int) {
	h.held, h.pending, h.lastSeq = zeroed(h.held, nodes), zeroed(h.pending, nodes), zeroed(h.lastSeq, nodes)
}

// complete sets h.held for the transactions that may still gain an incoming edge and that round.load has not already
// marked. These include the transactions with a recent record. A record is recent if the number of commits that
// arrived before it is at least the argument cutoff.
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
			// If the commit record does not state the number of writes, there is no way to tell whether all versions
			// have arrived. Assume that more may arrive for as long as the transaction's last record is recent.
			h.pending[node] = h.pending[node] || !txns.writesKnown(node)
		}
	}
}

func (h *heldSet) holdLaterWriters(versions *versionOrder) {
	// The variable uncertain is set once an earlier version of the current key is missing, or has a writer whose
	// records have not all arrived.
	uncertain := false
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

// holdReadersOfPending sets h.held for each transaction that read a version of a committed writer whose installs
// have not all arrived. The reader must not be discarded yet, because the writer may still install a later version
// of the key, which would turn the read into an intermediate read (G1b).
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

// keepUncommitted sets keep[node] for each transaction that has no outcome yet or aborted recently. These
// transactions are not part of the serialization graph, but more of their records may arrive.
func (h *heldSet) keepUncommitted(txns *txnTable, cutoff int, keep []bool) {
	for node := int(txns.committed); node < len(keep); node++ {
		keep[node] = keep[node] || h.pending[node] || h.lastSeq[node] >= cutoff
	}
}
