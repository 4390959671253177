package history

import (
	"cmp"
	"fmt"
	"slices"
)

// The online check processes records in batches, and the round type holds the state for one batch. It builds the
// serialization graph of the new records and the records retained from earlier batches. The transaction of
// window.commits[n] has index n in that graph. The version order of each key starts at the key's latest discarded
// version.
//
// A round also verifies an assumption of earlier rounds: that the transactions which they marked as settled gain no
// more incoming edges (see the package comment). Each call of round.reject handles one way in which a late record
// could violate that assumption.
type round struct {
	window    *window
	discarded *discardedState

	// round.load sets the following fields.
	graph dsg
	edges []edge  // all edges of the graph, cached because they are needed several times
	holds heldSet // which transactions may still gain an incoming edge
	// The field late describes the first record that arrived too late to be checked. If there is such a record, the
	// other results of round.load are invalid.
	late lateRecord
	// staleness is the largest value of T1.Begin − T2.End over the edges T1 → T2 that point backward in commit
	// order, and is at least 0. It is positive if some T1 is serialized before a T2 that had already ended when T1
	// began. That happens if T1 reads an old snapshot.
	staleness Time

	// floor holds a version for each key, indexed by the key's id in the keyTable. It is the latest version whose
	// writer is discarded or settled (assumed to gain no more incoming edges). A newly installed version must be
	// later.
	floor []Version
	// fill holds the index in the versionOrder at which the next version of each key is stored. It is indexed by the
	// key's id in the keyTable.
	fill []uint32
	// writeKeyID[i] is the keyTable id of the key of window.writes[i].
	writeKeyID []uint32
	// installNode[i] identifies the transaction of window.installs[i], by the transaction's index in the txnTable.
	installNode []uint32
	scanned     []scannedKey
}

// lateRecord describes a record that arrived too late for the online check: it affects a transaction that was
// already settled, that is, assumed to gain no more incoming edges.
type lateRecord struct {
	txn    TxnID
	reason string // the text that follows the name of txn in Result.Note; empty if no record is late
}

// scannedKey is a key that lies in the range of a scan, and that some record buffered by the online check wrote. The
// field node is the index of the scanning transaction in the txnTable. The field slot is the index, in the
// versionOrder, of the version that the scan saw.
type scannedKey struct {
	node, slot uint32
	key        Key
}

// prefetchAhead is the prefetch distance for loops that look up keys in discardedState.bases. While a loop handles
// key i, it prefetches the entry of key i+prefetchAhead into the CPU cache.
const prefetchAhead = 16

// zeroed returns a slice of n zero values. It reuses the memory of s if s has enough capacity.
func zeroed[T any](s []T, n int) []T {
	s = slices.Grow(s[:0], n)[:n]
	clear(s)
	return s
}

// load builds the serialization graph of the records in w, reusing the memory of the previous call. Anomalies that
// are not cycles are reported to f.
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

// loadTxns fills the table r.graph.txns, which assigns consecutive indexes to the transactions that have a record in
// r.window.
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

// noteArrivals stores in heldSet.lastSeq when each transaction's last record arrived, as the number of commits that
// preceded the record. It rejects a new record as too late if the record's transaction is already discarded or
// settled (assumed to gain no more incoming edges).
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

// loadKeys assigns keyTable ids to the written keys in order of appearance, and allocates room in the versionOrder
// for the versions of each key. It stores the key's latest discarded version as the first of these versions.
func (r *round) loadKeys() {
	w, versions, bases := r.window, &r.graph.versions, &r.discarded.bases
	keys := &versions.keys
	// Most of the hash slots stay free, which speeds up the many lookups of keys that are not in the table.
	keys.startList(keys.listed, 4*len(w.writes))
	r.fill, r.writeKeyID = zeroed(r.fill, len(w.writes)), r.writeKeyID[:0]
	for _, write := range w.writes {
		id := keys.add(write.key)
		// Until room for the versions is allocated below, r.fill counts the writes of each key.
		r.fill[id]++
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

// placeWrites stores the written versions of each key in the versionOrder, in order of arrival.
//
// It also rejects a new install whose version is not later than r.floor. For each key, r.floor is the latest version
// whose writer is discarded or settled (assumed to gain no more incoming edges). An earlier version would give that
// writer an incoming ww edge. The loop raises r.floor as it passes the installs of settled transactions. Those
// installs precede all new installs in r.window, so r.floor is up to date when the first new install is reached.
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

// checkWriteCounts compares the number of versions that each transaction installed with the number in its commit
// record. It sets heldSet.pending for the transactions that still lack versions or an outcome. A missing version
// may still arrive, so it is reported as a lost write only at the end of the history.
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

// resolveReads finds the versions that each single-key read and each scan in r.window saw. It stores their indexes in
// the versionOrder in r.graph.reads for single-key reads, and in r.scanned for scans.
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

// resolveRead returns the index in the versionOrder of the version that a read saw. Unlike dsg.resolveRead, it also
// handles reads of discarded versions, and reads of keys that no record in r.window writes.
func (r *round) resolveRead(node uint32, read Read, f *findings) (slot uint32, ok bool) {
	g := &r.graph
	// This keyTable is a hash table, for which the method position returns the key's id directly.
	id, hasChain := g.versions.keys.position(read.Key)
	var base Version
	if hasChain {
		base = g.versions.version(g.versions.start[id])
	} else {
		base = Version(r.discarded.bases.get(read.Key) >> 1)
	}
	switch {
	case read.Version < base:
		// The version after the one read has been discarded, so the reader has an rw edge to a discarded transaction.
		// If the reader's commit record was in an earlier batch, the check of that batch has already accounted for
		// the edge. If the commit record is new, it arrived too late and must be rejected.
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
		// The version that was read has not been installed yet, so the reader may still gain an incoming wr edge.
		r.holds.held[node] = true
		if g.scope.complete() {
			f.unknownVersion(g.txns.ids[node], read)
		}
	}
	return 0, false
}

// resolveScan finds the version that the scan s saw of each key, and appends the results to r.scanned. It handles
// two groups of keys. The keys that the scan's record lists are in reads[:s.seen]. Every other written key in the
// scan's range was seen at version 0.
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

// listEdges fills r.edges and computes r.staleness. It rejects a new commit that has an edge to a settled
// transaction, because a settled transaction is assumed to gain no more incoming edges. Transactions are indexed in
// order of arrival, so a new commit has a higher index than any settled transaction. Only edges from a higher to a
// lower index therefore need that test.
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

// hasManyPhantoms reports whether the scans cover many written keys that they do not list. A scan that reaches the end of a
// growing table has an edge to every later insert, so the memory for these edges is quadratic in the retained commits.
func (r *round) hasManyPhantoms() bool { return len(r.scanned)-len(r.window.reads) > 1<<17 }

// checkEndTimes rejects a new commit that would add a real-time edge to a settled transaction, which is assumed to
// gain no more incoming edges. That happens if real time is checked, and the new commit ended before the settled
// transaction began.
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
