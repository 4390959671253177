package history

import "slices"

// chunkSource is the source of a history that is encoded in chunks.
type chunkSource struct {
	*resolver
	shown Scan // decoded scan, reused
}

// checkChunks checks one window and adds what it shows to f.
func checkChunks(chunks []chunk, f *found, opt Options, sc scope) stats {
	c := &chunkSource{resolver: &resolver{columns: &columns{chunks: chunks}, opt: &opt, scope: sc}}
	c.source = c
	before := f.broken
	f.broken = 0
	c.load(f, sc)
	c.resolveReads(f)
	c.judgeCycles(f)
	c.blameAll(f)
	f.broken |= before
	return c.stats
}

// resolveReads fills the columns of reads. Reads that no good history has go to f.
func (c *chunkSource) resolveReads(f *found) {
	all := c.buffer
	c.scans = make([]scanRef, 0, c.stats.scans)
	node := uint32(0)
	c.eachRecord(
		func(cur *cursor, chunk int, h *commitHead) {
			var key Key
			for _, at := range c.readPlaces[:h.reads] {
				r := cur.read(key)
				key = r.Key
				if at != none {
					c.readsBy.put(all, access{version: uint64(r.Version), at: at, node: node})
				} else {
					c.resolveUnwritten(node, r, f)
				}
			}
			c.readPlaces = c.readPlaces[h.reads:]
			for range h.scans {
				c.resolveScan(cur, scanRef{node: node, chunk: uint32(chunk), off: uint32(cur.off)}, f)
			}
			node++
		},
		func(TxnID) {},
		func(cur *cursor, _ TxnID, n int) { skipWrites(cur, n) })
	c.readPlaces = nil
	kept := 0
	for i := range all[:c.readsBy.total] {
		r := all[i]
		id, ok := c.keys.number(r.at)
		if !ok {
			c.resolveUnwritten(r.node, Read{c.keys.base + Key(r.at), Version(r.version)}, f)
			continue
		}
		if slot, ok := c.resolve(r.node, id, Version(r.version), f); ok {
			all[kept] = access{at: slot, node: r.node}
			kept++
		}
	}
	c.reads = all[:kept]
}

// resolveScan notes a scan and reports what is wrong with it.
func (c *chunkSource) resolveScan(cur *cursor, ref scanRef, f *found) {
	c.scans = append(c.scans, ref)
	s := &c.shown
	cur.scan(s)
	for _, r := range s.Seen {
		if id, ok := c.keys.id(r.Key); ok {
			c.resolve(ref.node, id, r.Version, f)
		} else {
			c.resolveUnwritten(ref.node, r, f)
		}
	}
	if s.Shard != AllShards && c.opt.ShardOf == nil {
		f.unknownPlacement(c.ids[ref.node])
	}
}

// resolveUnwritten judges a read of a key that nobody wrote.
func (c *chunkSource) resolveUnwritten(node uint32, r Read, f *found) {
	if r.Version != 0 && !c.partial {
		f.unknownVersion(c.ids[node], r)
	}
}

func (c *chunkSource) eachScanned(visit func(node, slot uint32, key Key)) {
	for _, ref := range c.scans {
		c.scanned(ref, visit)
	}
}

// scanned visits the written keys that one piece of a scan covers.
func (c *chunkSource) scanned(ref scanRef, visit func(node, slot uint32, key Key)) {
	cur := cursor{b: c.chunks[ref.chunk].data, off: int(ref.off)}
	s := &c.shown
	cur.scan(s)
	if s.Shard != AllShards && c.opt.ShardOf == nil {
		return // reported when reads were resolved
	}
	if !slices.IsSortedFunc(s.Seen, byKey) {
		slices.SortFunc(s.Seen, byKey)
	}
	if s.Lo >= s.Hi {
		return
	}
	seen := s.Seen
	for id, end := c.keys.lower(s.Lo), c.keys.lower(s.Hi); id < end; id++ {
		head := c.start[id]
		if c.start[id+1]-head == 1 {
			continue
		}
		key := c.keys.key(id)
		if s.Shard != AllShards && c.opt.ShardOf(key) != s.Shard {
			continue
		}
		for len(seen) > 0 && seen[0].Key < key {
			seen = seen[1:]
		}
		slot := head
		if len(seen) > 0 && seen[0].Key == key {
			p, ok := c.resolve(ref.node, id, seen[0].Version, nil)
			if !ok {
				continue
			}
			slot = p
		}
		visit(ref.node, slot, key)
	}
}

func (c *chunkSource) slotsRead(readers map[uint32][]uint32) {
	node := uint32(0)
	c.eachRecord(
		func(cur *cursor, _ int, h *commitHead) {
			if _, ok := readers[node]; ok {
				readers[node] = c.decodeSlots(cur, h, node)
			} else {
				skipReads(cur, h)
			}
			node++
		},
		func(TxnID) {},
		func(cur *cursor, _ TxnID, n int) { skipWrites(cur, n) })
}

// decodeSlots consumes the reads and scans of a commit, and returns the slots of its reads.
func (c *chunkSource) decodeSlots(cur *cursor, h *commitHead, node uint32) (slots []uint32) {
	var key Key
	for range h.reads {
		r := cur.read(key)
		key = r.Key
		if id, ok := c.keys.id(key); ok {
			if slot, ok := c.resolve(node, id, r.Version, nil); ok {
				slots = append(slots, slot)
			}
		}
	}
	skipScans(cur, h)
	return slots
}

func (c *chunkSource) times() (begin, end []Time) {
	begin, end = make([]Time, 0, c.nCommit), make([]Time, 0, c.nCommit)
	c.eachRecord(
		func(cur *cursor, _ int, h *commitHead) {
			skipReads(cur, h)
			begin, end = append(begin, h.Begin), append(end, h.End)
		},
		func(TxnID) {},
		func(cur *cursor, _ TxnID, n int) { skipWrites(cur, n) })
	return begin, end
}
