package history

// heldSet determines which transactions are held in one round of the online check (see onlineChecker). A held
// transaction is one that may still gain an incoming edge in the serialization graph. A committed transaction is
// held if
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
	// held reports whether each transaction is held. It is indexed by graph node (see txnTable).
	held []bool
	// pending is set for each transaction whose outcome, or some of whose versions, may still arrive. It is
	// indexed by graph node (see txnTable).
	pending []bool
	// lastSeq holds the sequence number (see window) of each transaction's last record. It is indexed by graph
	// node (see txnTable).
	lastSeq []int
	// gapAfter is indexed by the entries of the versionOrder. gapAfter[e] is set if a read saw a version
	// for which the install, or the writer's outcome, has not arrived. That version is either the one in
	// entry e, or lies between e and the next entry.
	gapAfter []bool
}

// reset clears the per-transaction slices, and sizes them for a graph with the given number of nodes.
func (h *heldSet) reset(nodes int) {
	h.held, h.pending, h.lastSeq = zeroed(h.held, nodes), zeroed(h.pending, nodes), zeroed(h.lastSeq, nodes)
}

// complete sets h.held for the held transactions that round.load has not already marked. A record counts as recent
// if its sequence number (see window) is at least cutoff.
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
			// If the commit record does not state the number of writes, assume that the transaction may install
			// more versions for as long as the transaction is recent (see horizon).
			h.pending[node] = h.pending[node] || !txns.writesKnown(node)
		}
	}
}

func (h *heldSet) holdLaterWriters(versions *versionOrder) {
	// uncertain is set once an earlier version of the current key is missing, or has a pending writer.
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

// holdReadersOfPending marks as held each transaction that read a version of a committed writer whose installs are
// incomplete. That writer may still install a later version of the key, which would turn the read into an
// intermediate read (G1b).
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
