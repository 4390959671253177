package history

import (
	"cmp"
	"fmt"
	"slices"
)

// round builds the serialization graph of the window of an online check. The transaction of
// window.commits[n] is node n. The first entry of each version chain (see versionOrder) is the latest
// discarded version of its key.
//
// A round also verifies the invariant that a settled transaction never gains an incoming edge (see the
// package comment). Each call of round.reject handles one way in which a late record could violate it.
type round struct {
	window    *window
	discarded *discardedState

	// The results of load.
	graph dsg
	edges []edge     // all edges of graph, which a round needs several times
	holds heldSet    // which nodes may still gain an incoming edge
	late  lateRecord // if late.reason is set, the other results are invalid
	// staleness is the largest value of T1.Begin − T2.End over the edges T1 → T2. It is positive if a
	// transaction is serialized before one that had already ended when it began, as a reader of an old
	// snapshot is.
	staleness Time

	floor       []Version // by key id: the latest version whose writer is discarded or settled
	fill        []uint32  // by key id: the next free entry of its chain
	writeKeyID  []uint32  // by element of window.writes: the id of its key
	installNode []uint32  // by element of window.installs: the node of its transaction
	scanned     []scannedKey
}

// lateRecord is a record that arrived after a transaction that it affects was settled.
type lateRecord struct {
	txn    TxnID
	reason string // the text that follows the name of txn in Result.Note; empty if no record is late
}

// scannedKey is a key that a scan by the transaction node covered, and that some record in the window
// wrote. slot identifies the version that the scan saw (see dsg).
type scannedKey struct {
	node, slot uint32
	key        Key
}

// prefetchAhead is the prefetch distance for discardedState.bases, in lookups.
const prefetchAhead = 16

// zeroed returns n zero elements, in the memory of s if they fit.
func zeroed[T any](s []T, n int) []T {
	s = slices.Grow(s[:0], n)[:n]
	clear(s)
	return s
}

// load builds the graph of a window, in the buffers of the previous round. Anomalies that are not
// cycles are reported to f.
func (r *round) load(w *window, discarded *discardedState, opt *Options, sc scope, f *findings) {
	if w.size() >= maxNodes {
		panic(fmt.Sprintf("history: an online check must retain more than %d records, reads and writes", maxNodes))
	}
	r.window, r.discarded = w, discarded
	r.graph.opt, r.graph.scope, r.graph.source = opt, sc, r
	r.late, r.staleness = lateRecord{}, 0

	r.loadTxns(f)
	r.holds.reset(len(r.graph.txns.ids))
	r.noteArrivals()
	r.loadKeys()
	r.placeWrites()
	if r.late.reason != "" {
		return
	}
	r.graph.versions.sortChains(r.graph.txns.ids, f)
	r.checkWriteCounts(f)
	r.resolveReads(f)
	r.listEdges()
	r.checkEndTimes()
	f.edges += len(r.edges)
}

// reject records in r.late that a record of txn arrived too late. Only the first rejection is kept.
func (r *round) reject(txn TxnID, reason string) {
	if r.late.reason == "" {
		r.late = lateRecord{txn, reason}
	}
}

// loadTxns numbers the transactions.
func (r *round) loadTxns(f *findings) {
	w, txns := r.window, &r.graph.txns
	lo, hi := w.txnRange()
	txns.nodes.reset(uint64(lo), uint64(hi), len(w.commits)+len(w.installs)+len(w.aborts))
	txns.ids, txns.aborted, txns.missing, txns.levels = txns.ids[:0], txns.aborted[:0], txns.missing[:0], txns.levels[:0]
	txns.committed = 0
	for n := range w.commits {
		c := &w.commits[n]
		txns.addCommitted(c.txn, c.writes, f)
		if w.ownLevels {
			txns.levels = append(txns.levels, cmp.Or(c.level, r.graph.opt.Promised))
		}
	}
	r.installNode = r.installNode[:0]
	for _, in := range w.installs {
		r.installNode = append(r.installNode, txns.node(in.txn))
	}
	for _, a := range w.aborts {
		txns.markAborted(a.txn, f)
	}
}

// noteArrivals notes when the last record of each node arrived, and rejects new records of
// transactions that are settled or discarded.
func (r *round) noteArrivals() {
	w, txns := r.window, &r.graph.txns
	note := func(node uint32, seq int, isNew bool) {
		r.holds.lastSeq[node] = max(r.holds.lastSeq[node], seq)
		if !isNew {
			return
		}
		if discarded, certain := r.discarded.txns.has(uint64(txns.ids[node])); discarded || !certain || w.isSettled(node) {
			r.reject(txns.ids[node], "has a record long after its others")
		}
	}
	for n := range w.commits {
		note(uint32(n), w.commits[n].seq, n >= w.newCommits)
	}
	for i, in := range w.installs {
		note(r.installNode[i], in.seq, i >= w.newInstalls)
	}
	for i, a := range w.aborts {
		note(txns.node(a.txn), a.seq, i >= w.newAborts)
	}
}

// loadKeys numbers the written keys in order of appearance, and allocates the version chain of each key.
// The first entry of a chain is the key's latest discarded version.
func (r *round) loadKeys() {
	w, versions, bases := r.window, &r.graph.versions, &r.discarded.bases
	keys := &versions.keys
	keys.startList(keys.listed, 4*len(w.writes)) // a low load factor keeps the many failing lookups fast
	r.fill, r.writeKeyID = zeroed(r.fill, len(w.writes)), r.writeKeyID[:0]
	for _, write := range w.writes {
		id := keys.add(write.key)
		r.fill[id]++ // counts the writes of the key until its chain is allocated
		r.writeKeyID = append(r.writeKeyID, id)
	}

	if len(w.scans) > 0 {
		r.discarded.indexWrittenKeys()
	}
	written := r.discarded.writtenKeys
	entries := len(w.writes) + len(keys.listed)
	versions.packed, versions.writer = zeroed(versions.packed, entries), zeroed(versions.writer, entries)
	versions.start, r.floor = versions.start[:0], r.floor[:0]
	next := uint32(0)
	for id, key := range keys.listed {
		if id+prefetchAhead < len(keys.listed) {
			bases.prefetch(keys.listed[id+prefetchAhead])
		}
		base := bases.get(key)
		if base == 0 && written != nil {
			written.add(key)
		}
		versions.start = append(versions.start, next)
		versions.packed[next], versions.writer[next] = base, baseWriter
		r.floor = append(r.floor, versions.version(next))
		writes := r.fill[id]
		r.fill[id] = next + 1
		next += 1 + writes
	}
	versions.start = append(versions.start, next)
}

// placeWrites puts the writes into their chains in order of arrival. It rejects a new version that is not
// later than every version of its key by a settled or discarded transaction. r.floor holds the latest
// such version. The installs of settled transactions precede all new installs in the window, so r.floor
// is up to date when the first new install is reached.
func (r *round) placeWrites() {
	w, versions := r.window, &r.graph.versions
	i := 0
	for n, in := range w.installs {
		node := r.installNode[n]
		r.graph.txns.countInstalled(node, in.writes)
		settled := w.isSettled(node)
		for end := i + in.writes; i < end; i++ {
			id, write := r.writeKeyID[i], w.writes[i]
			switch floor := r.floor[id]; {
			case settled:
				r.floor[id] = max(floor, write.version())
			case n >= w.newInstalls && floor > 0 && write.version() <= floor:
				r.reject(in.txn, fmt.Sprintf("installed %s at version %d, long after version %d",
					r.graph.opt.keyName(write.key), write.version(), floor))
				return
			}
			p := r.fill[id]
			versions.packed[p], versions.writer[p] = write.packed, node
			r.fill[id] = p + 1
		}
	}
}

// checkWriteCounts compares the installed versions with the commit records, and sets heldSet.pending for
// the transactions that still lack versions or an outcome. A missing version is a lost write only at the
// end of the history.
func (r *round) checkWriteCounts(f *findings) {
	txns, sc := &r.graph.txns, r.graph.scope
	for node, missing := range txns.missing {
		r.holds.pending[node] = missing > 0
		extra := missing < 0 && txns.writesKnown(uint32(node))
		lost := missing > 0 && !sc.partial
		if (extra || lost) && !sc.unfinished {
			f.wrongWriteCount(txns.ids[node], missing)
		}
	}
	for i, aborted := range txns.aborted {
		r.holds.pending[int(txns.committed)+i] = !aborted
	}
}

// resolveReads resolves the item reads and the scans of all commits to the versions that they saw (slots;
// see dsg).
func (r *round) resolveReads(f *findings) {
	w, g := r.window, &r.graph
	g.reads, r.scanned = g.reads[:0], r.scanned[:0]
	r.holds.gapAfter = zeroed(r.holds.gapAfter, len(g.versions.writer))
	reads, scans := w.reads, w.scans
	for node := range g.txns.committed {
		c := &w.commits[node]
		for i := range int(c.reads) {
			r.prefetchRead(reads, i)
			if slot, ok := r.resolveRead(node, reads[i], f); ok {
				g.reads = append(g.reads, access{at: slot, node: node})
			}
		}
		reads = reads[c.reads:]
		for _, s := range scans[:c.scans] {
			r.resolveScan(node, s, reads, f)
			reads = reads[s.seen:]
		}
		scans = scans[c.scans:]
	}
}

func (r *round) prefetchRead(reads []Read, i int) {
	if i+prefetchAhead < len(reads) {
		r.discarded.bases.prefetch(reads[i+prefetchAhead].Key)
	}
}

// resolveRead extends dsg.resolveRead to keys that have no chain in this window, and to versions
// that have been discarded.
func (r *round) resolveRead(node uint32, read Read, f *findings) (slot uint32, ok bool) {
	g := &r.graph
	id, hasChain := g.versions.keys.position(read.Key) // in a hashed keyTable, the position is the id
	var base Version
	if hasChain {
		base = g.versions.version(g.versions.start[id])
	} else {
		base = Version(r.discarded.bases.get(read.Key) >> 1)
	}
	switch {
	case read.Version < base:
		// The version after the one read has been discarded, so the read has an rw edge to a discarded
		// transaction. For a commit that an earlier round has seen, that round has already accounted for
		// the edge. A new commit must be rejected.
		if int(node) >= r.window.newCommits {
			r.reject(g.txns.ids[node], fmt.Sprintf("read %s at version %d, long after version %d was written",
				g.opt.keyName(read.Key), read.Version, base))
		}
		return 0, false
	case hasChain:
		slot, ok = g.resolveRead(node, id, read.Version, f)
		if ok && slot&outside != 0 {
			r.holds.held[node] = true
			r.holds.gapAfter[slot&^outside] = true
		}
		return slot, ok
	case read.Version > base:
		r.holds.held[node] = true // the install has not arrived yet
		if g.scope.complete() {
			f.unknownVersion(g.txns.ids[node], read)
		}
	}
	return 0, false
}

// resolveScan resolves the reads of the scan s, and appends them to r.scanned. These are the keys that s
// lists, which are the first s.seen elements of reads. They also include the written keys in the range of
// s that s does not list, which it saw at version 0.
func (r *round) resolveScan(node uint32, s liveScan, reads []Read, f *findings) {
	seen, shardOf := reads[:s.seen], r.graph.opt.ShardOf
	if s.shard != AllShards && shardOf == nil {
		f.unknownPlacement(r.graph.txns.ids[node])
		return
	}
	onShard := func(k Key) bool { return s.shard == AllShards || shardOf(k) == s.shard }
	for i, read := range seen {
		r.prefetchRead(reads, i)
		slot, ok := r.resolveRead(node, read, f)
		k := read.Key
		duplicate := i > 0 && seen[i-1].Key == k
		if ok && s.lo <= k && k < s.hi && !duplicate && onShard(k) {
			r.scanned = append(r.scanned, scannedKey{node, slot, k})
		}
	}
	r.discarded.writtenKeys.each(s.lo, s.hi, func(k Key) {
		for len(seen) > 0 && seen[0].Key < k {
			seen = seen[1:]
		}
		if len(seen) > 0 && seen[0].Key == k || !onShard(k) {
			return
		}
		if slot, ok := r.resolveRead(node, Read{Key: k}, f); ok {
			r.scanned = append(r.scanned, scannedKey{node, slot, k})
		}
	})
}

// listEdges fills r.edges, and rejects an edge from a new commit to a settled transaction. New commits
// have the highest node numbers, so only edges from a higher to a lower node need that test. listEdges
// also computes r.staleness.
func (r *round) listEdges() {
	w := r.window
	r.edges = r.edges[:0]
	r.graph.eachEdge(func(e edge) {
		r.edges = append(r.edges, e)
		if e.from < e.to {
			return
		}
		from, to := &w.commits[e.from], &w.commits[e.to]
		r.staleness = max(r.staleness, from.begin-to.end)
		if to.settled && int(e.from) >= w.newCommits {
			r.reject(from.txn, fmt.Sprintf("precedes %s, which committed long before", r.graph.opt.txnName(to.txn)))
		}
	})
}

// checkEndTimes rejects a new commit that has a real-time edge to a settled transaction.
func (r *round) checkEndTimes() {
	w := r.window
	for _, c := range w.commits[w.newCommits:] {
		if w.anySettled && c.end < w.settledBegin && (r.graph.opt.RealTime || c.level == StrictSerializable) {
			r.reject(c.txn, "ended long before its commit was recorded")
		}
	}
}

func (r *round) eachScannedKey(visit func(node, slot uint32, key Key)) {
	for _, s := range r.scanned {
		visit(s.node, s.slot, s.key)
	}
}

func (r *round) fillReadSlots(readers map[uint32][]uint32) {
	for _, read := range r.graph.reads {
		if slots, ok := readers[read.node]; ok {
			readers[read.node] = append(slots, read.at)
		}
	}
}

func (r *round) times() (begin, end []Time) {
	commits := r.window.commits
	begin, end = make([]Time, len(commits)), make([]Time, len(commits))
	for n, c := range commits {
		begin[n], end[n] = c.begin, c.end
	}
	return begin, end
}
