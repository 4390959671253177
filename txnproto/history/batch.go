package history

import (
	"cmp"
	"fmt"
	"slices"
)

// checkBatch checks a whole recording at once, and adds its anomalies to f.
func checkBatch(rec *recording, opt *Options, sc scope, f *findings) {
	// Clear f.broken, the set of violated isolation levels, during this call, and add its old contents back at the
	// end. A long history is checked in pieces, with one call of checkBatch for each. If f.broken contains
	// Options.Promised, blameSharedLevel concludes that a transaction running at that level was affected. That
	// conclusion could be wrong for a violation in an earlier piece, whose transactions may have run at other
	// levels.
	earlier := f.broken
	f.broken = 0
	g := loadBatch(rec, opt, sc, f)
	checkGraph(g, f)
	f.blameSharedLevel(&g.txns)
	f.broken |= earlier
}

// batch builds the serialization graph of a recording. It decodes the recording again for each table of the graph,
// because a decoded copy would be about ten times as large as the recording. Scans are often the bulk of a history,
// so they stay encoded. The graph decodes them on demand through the recordSource interface, which batch
// implements.
type batch struct {
	graph dsg
	rec   *recording
	stats recordStats

	// writePositions has an element for each write, and readPositions for each read, in recorded order. Each element
	// identifies the accessed key by the number that keyTable.position returns for the key. partitionWrites and
	// partitionReads consume these slices and set them to nil.
	writePositions, readPositions []uint32
	writeBuckets, readBuckets     partition
	accesses                      []access // the writes, grouped by key range; later reused for the reads

	scans   []scanRef
	scanBuf Scan
}

// scanRef locates an encoded scan in the recording. node is the transaction that performed the scan.
type scanRef struct {
	node  uint32
	chunk uint32
	off   uint32
}

// loadBatch returns the graph of a recording. Anomalies that are not cycles are reported to f.
func loadBatch(rec *recording, opt *Options, sc scope, f *findings) *dsg {
	b := &batch{rec: rec, stats: rec.stats()}
	b.graph = dsg{opt: opt, scope: sc, source: b}
	if 3*uint64(b.stats.writes)+uint64(b.stats.reads) >= 1<<31 { // an index into versionOrder has 31 bits
		panic(fmt.Sprintf("history: %d reads and %d writes in one window; the limit is reached: set a smaller WindowBytes",
			b.stats.reads, b.stats.writes))
	}
	b.loadKeys()
	b.loadTxns(f)
	b.partitionWrites()
	b.placeWrites()
	b.graph.versions.sortChains(b.graph.txns.ids, f)
	b.checkWriteCounts(f)
	b.partitionReads(f)
	b.resolveReads(f)
	return &b.graph
}

// loadKeys assigns dense ids to the written keys, in key order. It chooses the cheapest representation of keyTable
// that suits the range of the keys.
func (b *batch) loadKeys() {
	st, keys := &b.stats, &b.graph.versions.keys
	if st.writes == 0 {
		return
	}
	if keys.tryInterval(st.minKey, st.maxKey, st.writes) {
		return
	}
	if keys.tryBits(st.minKey, st.maxKey, st.writes) {
		b.eachWrittenKey(keys.mark)
		keys.numberMarked()
		return
	}
	all := make([]Key, 0, st.writes)
	b.eachWrittenKey(func(k Key) { all = append(all, k) })
	slices.Sort(all)
	keys.list(slices.Clone(slices.Compact(all)))
}

func (b *batch) eachWrittenKey(visit func(Key)) {
	b.rec.visit(recordVisitor{
		install: func(cur *cursor, _ TxnID, _ ShardID, n int) { cur.eachKey(n, varintsPerWrite, visit) },
	})
}

// loadTxns assigns a graph node index to each committed or aborted transaction (see txnTable). In the same pass it
// fills b.writePositions and b.readPositions.
func (b *batch) loadTxns(f *findings) {
	st, opt, txns, keys := &b.stats, b.graph.opt, &b.graph.txns, &b.graph.versions.keys
	txns.nodes.reset(uint64(st.minTxn), uint64(st.maxTxn), st.commits+st.others)
	txns.ids = make([]TxnID, 0, st.commits)
	txns.missing = make([]int32, 0, st.commits)
	if st.ownLevels && !opt.OneLevel {
		txns.levels = make([]Level, 0, st.commits)
	}
	writes, reads := keys.newPositionList(st.writes), keys.newPositionList(st.reads)
	requests := newBitset(st.commits)
	var aborted []TxnID
	b.rec.visit(recordVisitor{
		commit: func(cur *cursor, _ int, h *commitHead) {
			cur.eachKey(h.reads, varintsPerRead, reads.add)
			cur.skipScans(h.scans)
			txns.addCommitted(h.Txn, expectedWrites(h.Writes), f)
			if txns.levels != nil {
				txns.levels = append(txns.levels, cmp.Or(h.Level, opt.Promised))
			}
			repeated := h.Request != 0 && !requests.add(uint64(h.Request))
			f.checkCommit(&h.Commit, repeated)
		},
		abort:   func(txn TxnID) { aborted = append(aborted, txn) },
		install: func(cur *cursor, _ TxnID, _ ShardID, n int) { cur.eachKey(n, varintsPerWrite, writes.add) },
	})
	b.writePositions, b.readPositions = writes.flush(), reads.flush()
	for _, txn := range aborted {
		txns.markAborted(txn, f)
	}
}

// partitionWrites decodes the writes into b.accesses, grouped into buckets by key range (see the partition type).
func (b *batch) partitionWrites() {
	txns, span := &b.graph.txns, b.graph.versions.keys.span
	b.writeBuckets, b.readBuckets = newPartition(span, b.writePositions), newPartition(span, b.readPositions)
	b.accesses = make([]access, max(b.writeBuckets.total, b.readBuckets.total))
	all := b.accesses
	b.rec.visit(recordVisitor{
		install: func(cur *cursor, txn TxnID, _ ShardID, n int) {
			node := txns.node(txn)
			txns.countInstalled(node, n)
			for _, at := range b.writePositions[:n] {
				w := cur.write(0) // pass 0 as the previous key, because the decoded key is not used
				b.writeBuckets.put(all, access{version: w.packed(), at: at, node: node})
			}
			b.writePositions = b.writePositions[n:]
		},
	})
	b.writePositions = nil
}

// placeWrites fills the versionOrder with the versions of each key. It processes one key range of b.writeBuckets at
// a time.
func (b *batch) placeWrites() {
	versions, buckets := &b.graph.versions, &b.writeBuckets
	keys := uint32(versions.keys.n)
	versions.start = make([]uint32, keys+1)
	versions.packed = make([]uint64, buckets.total+keys)
	versions.writer = make([]uint32, buckets.total+keys)
	next := uint32(0)
	scratch := make([]uint32, min(keys, 1<<buckets.shift))
	for i := range buckets.fill {
		lo, hi := buckets.positions(i)
		next = b.placeBucket(buckets.bucket(b.accesses, i), versions.keys.firstIDFrom(lo), versions.keys.firstIDFrom(hi), next, scratch)
	}
	versions.start[keys] = next
}

// placeBucket copies the writes of the keys with lo ≤ id < hi into the versionOrder, and groups them by key with a
// counting sort. It fills the versionOrder from the index given by the argument next, and returns the first index
// that it did not fill. The scratch slice must have an element for each key.
func (b *batch) placeBucket(writes []access, lo, hi, next uint32, scratch []uint32) uint32 {
	versions := &b.graph.versions
	// The slice fill has an element for each key. The element first counts the key's writes, and later holds the
	// index in the versionOrder at which the key's next write is stored.
	fill := scratch[:hi-lo]
	clear(fill)
	for i := range writes {
		id, _ := versions.keys.idAt(writes[i].at)
		writes[i].at = id - lo
		fill[id-lo]++
	}
	for i, n := range fill {
		versions.start[lo+uint32(i)] = next
		versions.writer[next] = baseWriter
		fill[i] = next + 1
		next += n + 1
	}
	for i := range writes {
		w := &writes[i]
		p := fill[w.at]
		fill[w.at] = p + 1
		versions.packed[p], versions.writer[p] = w.version, w.node
	}
	return next
}

// checkWriteCounts reports the transactions that installed fewer or more versions than their commit
// records state. It then frees txnTable.missing.
func (b *batch) checkWriteCounts(f *findings) {
	txns := &b.graph.txns
	if b.graph.scope.complete() {
		for node, missing := range txns.missing {
			if missing != 0 && txns.writesKnown(uint32(node)) {
				f.wrongWriteCount(txns.ids[node], missing)
			}
		}
	}
	txns.missing = nil
}

// partitionReads decodes the single-key reads into b.accesses, grouped into buckets by key range. In the same pass
// it checks each scan and records the scan's location in b.scans.
func (b *batch) partitionReads(f *findings) {
	all := b.accesses
	b.scans = make([]scanRef, 0, b.stats.scans)
	node := uint32(0)
	b.rec.visit(recordVisitor{
		commit: func(cur *cursor, chunk int, h *commitHead) {
			var key Key
			for _, at := range b.readPositions[:h.reads] {
				r := cur.read(key)
				key = r.Key
				if at != none {
					b.readBuckets.put(all, access{version: uint64(r.Version), at: at, node: node})
				} else {
					b.checkUnwrittenRead(node, r, f)
				}
			}
			b.readPositions = b.readPositions[h.reads:]
			for range h.scans {
				b.scans = append(b.scans, scanRef{node: node, chunk: uint32(chunk), off: uint32(cur.off)})
				cur.scan(&b.scanBuf)
				b.checkScan(node, &b.scanBuf, f)
			}
			node++
		},
	})
	b.readPositions = nil
}

// resolveReads finds the version that each single-key read saw, and stores that version's index in the versionOrder
// in dsg.reads. The slice dsg.reads reuses the memory of b.accesses.
func (b *batch) resolveReads(f *findings) {
	g, keys := &b.graph, &b.graph.versions.keys
	reads, kept := b.accesses[:b.readBuckets.total], 0
	for _, r := range reads {
		id, written := keys.idAt(r.at)
		if !written {
			b.checkUnwrittenRead(r.node, Read{keys.base + Key(r.at), Version(r.version)}, f)
			continue
		}
		if slot, ok := g.resolveRead(r.node, id, Version(r.version), f); ok {
			reads[kept] = access{at: slot, node: r.node}
			kept++
		}
	}
	g.reads = reads[:kept]
}

// checkScan reports the anomalies of a scan that are not cycles.
func (b *batch) checkScan(node uint32, s *Scan, f *findings) {
	g := &b.graph
	for _, r := range s.Seen {
		if id, ok := g.versions.keys.id(r.Key); ok {
			g.resolveRead(node, id, r.Version, f)
		} else {
			b.checkUnwrittenRead(node, r, f)
		}
	}
	if s.Shard != AllShards && g.opt.ShardOf == nil {
		f.unknownPlacement(g.txns.ids[node])
	}
}

// checkUnwrittenRead checks a read of a key that was never written according to the recording. Such a read must
// have seen version 0. The check is skipped if the recording may lack some installs (see the scope type).
func (b *batch) checkUnwrittenRead(node uint32, r Read, f *findings) {
	if r.Version != 0 && b.graph.scope.complete() {
		f.unknownVersion(b.graph.txns.ids[node], r)
	}
}

func (b *batch) eachScannedKey(visit func(node, slot uint32, key Key)) {
	for _, ref := range b.scans {
		cur := cursor{b: b.rec.chunks[ref.chunk].data, off: int(ref.off)}
		cur.scan(&b.scanBuf)
		b.eachKeyOfScan(ref.node, &b.scanBuf, visit)
	}
}

// eachKeyOfScan calls visit for each written key in the range of the scan s. The callback's argument slot is the
// versionOrder index of the version that the scan saw. If s.Seen does not list a key, the scan saw the key's initial
// version, which is the key's first entry in the versionOrder.
func (b *batch) eachKeyOfScan(node uint32, s *Scan, visit func(node, slot uint32, key Key)) {
	g, versions := &b.graph, &b.graph.versions
	if s.Shard != AllShards && g.opt.ShardOf == nil {
		return // checkScan has reported the missing ShardOf
	}
	if !slices.IsSortedFunc(s.Seen, byKey) {
		slices.SortFunc(s.Seen, byKey)
	}
	if s.Lo >= s.Hi {
		return
	}
	seen := s.Seen
	for id, end := versions.keys.lowerBound(s.Lo), versions.keys.lowerBound(s.Hi); id < end; id++ {
		base := versions.start[id]
		if versions.start[id+1]-base == 1 {
			continue // the key has an id, but was never written
		}
		key := versions.keys.key(id)
		if s.Shard != AllShards && g.opt.ShardOf(key) != s.Shard {
			continue
		}
		for len(seen) > 0 && seen[0].Key < key {
			seen = seen[1:]
		}
		if len(seen) == 0 || seen[0].Key != key {
			visit(node, base, key)
		} else if slot, ok := g.resolveRead(node, id, seen[0].Version, nil); ok {
			visit(node, slot, key)
		}
	}
}

// fillReadSlots implements recordSource. It decodes the reads again, because dsg.reads is grouped by key
// and no longer in program order.
func (b *batch) fillReadSlots(readers map[uint32][]uint32) {
	node := uint32(0)
	b.rec.visit(recordVisitor{
		commit: func(cur *cursor, _ int, h *commitHead) {
			if _, ok := readers[node]; ok {
				readers[node] = b.decodeReadSlots(cur, h, node)
			} else {
				cur.skipCommitBody(h)
			}
			node++
		},
	})
}

// decodeReadSlots consumes the body of a commit record. For each single-key read of the transaction that can cause
// an edge, it returns the versionOrder index of the version that was read.
func (b *batch) decodeReadSlots(cur *cursor, h *commitHead, node uint32) (slots []uint32) {
	var key Key
	for range h.reads {
		r := cur.read(key)
		key = r.Key
		if id, ok := b.graph.versions.keys.id(key); ok {
			if slot, ok := b.graph.resolveRead(node, id, r.Version, nil); ok {
				slots = append(slots, slot)
			}
		}
	}
	cur.skipScans(h.scans)
	return slots
}

func (b *batch) times() (begin, end []Time) {
	begin, end = make([]Time, 0, b.stats.commits), make([]Time, 0, b.stats.commits)
	b.rec.visit(recordVisitor{
		commit: func(cur *cursor, _ int, h *commitHead) {
			cur.skipCommitBody(h)
			begin, end = append(begin, h.Begin), append(end, h.End)
		},
	})
	return begin, end
}
