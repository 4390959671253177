package history

// dsg is Adya's direct serialization graph of a history, or of a contiguous part of a history. Its nodes are
// transactions, which txnTable numbers from 0. It does not store its edges: eachEdge derives them from the version
// order and the reads, so an acyclic history needs no memory for them. batch.go builds the dsg of a whole recording,
// and round.go builds a dsg each time that the online check runs.
//
// Each read is resolved to a slot. A slot is the index of the entry in versionOrder that holds the
// version that the read saw, possibly with a flag bit (the constant outside).
//
// For example, if T1 and then T3 wrote a key, and T2 read the version of T1, the edges are:
//
//	T1 ──────ww──────▶ T3
//	 └─wr─▶ T2 ─rw─────┘
type dsg struct {
	opt   *Options
	scope scope

	txns     txnTable
	versions versionOrder
	// reads holds the single-key reads that can cause edges. In each element, access.at is the versionOrder index of
	// the version that was read.
	reads  []access
	source recordSource

	// includes is an optional filter. If it is not nil, the graph contains only the committed transactions for
	// which the filter returns true.
	includes func(node uint32) bool
}

// scope says which records of the history may be absent from a graph.
type scope struct {
	// partial is set if the graph covers only a window (a contiguous part) of the history, so that earlier or later
	// records are absent.
	partial bool
	// unfinished is set if the last installs and outcomes were never recorded; see Sink.MarkUnfinished.
	unfinished bool
}

// complete reports whether the graph has every record of the history. Only then is a missing record an
// anomaly.
func (s scope) complete() bool { return !s.partial && !s.unfinished }

// The constant outside is a flag that marks a read of a version whose install record, or whose writer's outcome, is
// missing from the records being checked. A read is normally represented by the versionOrder index of the version
// that it saw. With this flag added, the index is that of the key's last known version that is not later than the
// version read. Such a read has no wr edge, but it still has an rw edge to the writer of the next version.
const outside = 1 << 31

// recordSource supplies the data that is too large, or too rarely needed, for a dsg to store.
type recordSource interface {
	// eachScannedKey calls visit for every written key in the range of every scan. The argument node is the scanning
	// transaction's index in the graph, and slot is the versionOrder index of the version that the scan saw.
	eachScannedKey(visit func(node, slot uint32, key Key))
	// fillReadSlots fills in the values of the given map, whose keys are the graph indexes of transactions. Each
	// value lists the versions that the transaction's single-key reads saw, in program order, as indexes into the
	// versionOrder.
	fillReadSlots(readers map[uint32][]uint32)
	// times returns when each committed transaction began and ended. Both slices are indexed by graph node.
	times() (begin, end []Time)
}

// restrict returns the subgraph induced by the transactions for which the given function returns true.
func (g *dsg) restrict(keep func(node uint32) bool) *dsg {
	sub := *g
	sub.includes = keep
	if g.includes != nil {
		sub.includes = func(node uint32) bool { return keep(node) && g.includes(node) }
	}
	return &sub
}

// resolveRead returns the versionOrder index for a read of version v of a key. The index may include the flag
// constant named outside. The argument node is the reading transaction. ok is false if the read has no edges. That
// is the case if the transaction read its own write, or an aborted (G1a), intermediate (G1b) or unknown version. The
// last three are anomalies, and are reported to f unless f is nil.
func (g *dsg) resolveRead(node, keyID uint32, v Version, f *findings) (slot uint32, ok bool) {
	txns, versions := &g.txns, &g.versions
	entry, exact := versions.find(keyID, v)
	if !exact {
		if g.scope.partial {
			return entry | outside, true
		}
		// If the run is unfinished, the install may simply not have been recorded yet: a leader can serve
		// a committed version before its log contains that version.
		if f != nil && !g.scope.unfinished {
			f.unknownVersion(txns.ids[node], Read{versions.keys.key(keyID), v})
		}
		return 0, false
	}

	writer := versions.writer[entry]
	if writer < txns.committed || writer == baseWriter {
		return entry, writer != node
	}
	writer &^= intermediate
	if writer == node {
		return 0, false
	}
	committed := writer < txns.committed
	aborted := !committed && txns.aborted[writer-txns.committed]
	if !committed && !aborted && !g.scope.complete() {
		return entry | outside, true // the writer's commit record may be missing from this part of the history
	}
	if f != nil {
		reader, read := txns.ids[node], Read{versions.keys.key(keyID), v}
		if committed {
			f.intermediateRead(reader, read, txns.ids[writer], dirtyReadParties(txns, node))
		} else {
			f.abortedRead(reader, read, txns.ids[writer], aborted, dirtyReadParties(txns, node))
		}
	}
	return 0, false
}

// eachEdge yields every edge, in an order that depends only on the history. Two transactions have one edge for each
// key on which they conflict.
func (g *dsg) eachEdge(yield func(e edge)) {
	if g.includes != nil {
		unfiltered := yield
		yield = func(e edge) {
			if g.includes(e.from) && g.includes(e.to) {
				unfiltered(e)
			}
		}
	}
	g.writeEdges(yield)
	for _, r := range g.reads {
		g.itemReadEdges(r.node, r.at, yield)
	}
	g.source.eachScannedKey(func(node, slot uint32, key Key) { g.predicateReadEdges(node, slot, key, yield) })
}

// writeEdges yields a ww edge for each pair of consecutive committed versions.
func (g *dsg) writeEdges(yield func(e edge)) {
	writer := g.versions.writer
	previous := none
	for p, w := range writer {
		if w < g.txns.committed {
			if previous != none && writer[previous] != w {
				yield(edge{from: writer[previous], to: w, kind: WW, seen: previous, next: uint32(p)})
			}
			previous = uint32(p)
		} else if w == baseWriter {
			previous = none
		}
	}
}

// itemReadEdges yields the edges of one single-key read: a wr edge from the writer of the version that was read, and
// an rw edge to the writer of the next version.
func (g *dsg) itemReadEdges(node, slot uint32, yield func(e edge)) {
	entry := slot &^ outside
	if w, ok := g.readsFrom(node, slot); ok {
		yield(edge{from: w, to: node, kind: WR, seen: entry, next: entry})
	}
	if next, ok := g.nextVersion(entry); ok && g.versions.writer[next] != node {
		yield(edge{from: node, to: g.versions.writer[next], kind: RW, seen: slot, next: next})
	}
}

// predicateReadEdges yields the edges of one key of a scan. They are the same as for a single-key read, except for
// the kind of the anti-dependency. That kind is RW if the next version updates a row that the scan returned: a row
// lock would prevent the update, so the update is not a phantom. In all other cases the kind is PredicateRW.
func (g *dsg) predicateReadEdges(node, slot uint32, key Key, yield func(e edge)) {
	entry := slot &^ outside
	if w, ok := g.readsFrom(node, slot); ok {
		yield(edge{from: w, to: node, kind: WR, seen: entry, next: entry})
	}
	next, ok := g.nextVersion(entry)
	if !ok || g.versions.writer[next] == node {
		return
	}
	kind := RW
	// If slot&outside is set, records of the version that was read are missing, so that version may have been a row
	// or a tombstone. Treat the edge as a predicate anti-dependency. Repeatable read allows cycles with such an
	// edge, so the guess cannot cause a false violation of that level.
	if slot&outside != 0 || !g.rowExists(entry, key) || !g.rowExists(next, key) {
		kind = PredicateRW
	}
	yield(edge{from: node, to: g.versions.writer[next], kind: kind, seen: slot, next: next})
}

// readsFrom returns the writer of the version that a read saw. The argument node is the reader, and slot is the
// version's index in the versionOrder. ok is true if the writer is a committed transaction in the graph, and is not
// the reader.
func (g *dsg) readsFrom(node, slot uint32) (writer uint32, ok bool) {
	w := g.versions.writer[slot&^outside]
	return w, w < g.txns.committed && slot&outside == 0 && w != node
}

// nextVersion returns the versionOrder entry that follows the given entry for the same key, skipping intermediate
// and uncommitted versions.
func (g *dsg) nextVersion(entry uint32) (next uint32, ok bool) {
	writer := g.versions.writer
	for p := entry + 1; p < uint32(len(writer)); p++ {
		w := writer[p]
		if w < g.txns.committed {
			return p, true
		}
		if w == baseWriter {
			break
		}
	}
	return 0, false
}

// rowExists reports whether the version in a versionOrder entry is a row, rather than a tombstone or the initial
// state of an absent key.
func (g *dsg) rowExists(entry uint32, key Key) bool {
	if g.versions.writer[entry] == baseWriter && g.versions.packed[entry] == 0 {
		return g.opt.Present != nil && g.opt.Present(key)
	}
	return !g.versions.isTombstone(entry)
}
