package deadlock

import (
	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// detector is the global waits-for graph of centralized detection.
//
// An edge stays until its wait ends, even if the blocker has finished and released its lock. Such a
// stale edge is on no cycle once the end of the blocker's own wait has been reported, because a
// finished transaction has no outgoing edges.
type detector struct {
	work   *txnproto.Work
	victim VictimPolicy

	index     keymap.Map // transaction -> nodeID, for every waiter and blocker
	nodes     []node
	txns      []txnproto.TxnID // by nodeID: node.Txn, packed densely for overlap
	free      []nodeID
	freeLists []*edgeList
	latest    [256]struct{ reader, writer *edgeList } // by hash of the key: the lists that its next waits may extend
	reports   uint64                                  // the number of msgWait reports received

	// The state of the latest cycle search.
	search   uint64
	frontier []nodeID
	cycle    []cycleStep
	expanded [256]expandedQueue // by hash of the key; a collision only costs time

	// Scratch space.
	abort txnproto.PeerMessage
}

type nodeID int32 // index in detector.nodes; 0 is none

// node is a transaction in the graph.
type node struct {
	visited uint64 // the last search that reached it
	from    nodeID // its parent in that search
	through int32  // the index of the parent's wait that has the edge to it
	refs    int32  // the number of incoming edges; those that edge lists share count once
	waits   []wait // its lock waits, at most one per shard; see mayWaitElsewhere
	Candidate
}

// wait holds a transaction's outgoing edges on one shard.
type wait struct {
	shard    txnproto.ShardID
	slot     uint64
	epoch    uint64
	blockers *edgeList
	aborting bool // it was chosen as a victim, so searches ignore it

	key    txnproto.Key
	flags  WaitFlags
	report uint64 // the sequence number of its msgWait, in order of arrival at the detector
}

// expandedQueue records that a cycle search has followed the edges of a new request for X, and so has
// reached the blockers of the row requests ahead of it in the same queue. Of several such requests, it
// describes the last in the queue. See alreadyExpanded.
type expandedQueue struct {
	search        uint64
	key           txnproto.Key
	shard         txnproto.ShardID
	epoch, report uint64
}

// cycleStep is a transaction on a cycle, and the index of its wait that leads to the next one.
type cycleStep struct {
	node nodeID
	wait int32
}

func newDetector(work *txnproto.Work, victim VictimPolicy) *detector {
	return &detector{work: work, victim: victim, nodes: make([]node, 1), txns: make([]txnproto.TxnID, 1)}
}

// addWait replaces the edges of m.Txn on shard from with those of a msgWait, and returns its node. If addsPath is false,
// they cannot have closed a cycle.
func (d *detector) addWait(from txnproto.ShardID, m *txnproto.PeerMessage) (id nodeID, addsPath bool) {
	id = d.ensureNode(m.Txn)
	key, flags := txnproto.Key(m.Args[argKey]), WaitFlags(m.Args[argFlags])
	latest := &d.latest[hashKey(key)].reader
	if flags&blockedByAll != 0 {
		latest = &d.latest[hashKey(key)].writer
	}
	blockers := d.addEdges(m.Txns, *latest)
	*latest = blockers
	n := &d.nodes[id]
	n.Candidate = unpackCandidate(m.Txn, m.Args[argFirstTS], m.Args[argCost])
	w := n.ensureWait(from)
	addsPath = flags&refreshed == 0 || w.blockers == nil || w.aborting || d.addsPath(w.blockers, blockers)
	w.slot, w.epoch, w.aborting = m.Args[argSlot], m.Args[argEpoch], false
	d.reports++
	w.key, w.flags, w.report = key, flags, d.reports
	if w.blockers != nil {
		d.removeEdges(w.blockers)
	}
	w.blockers = blockers
	return id, addsPath
}

// addsPath reports whether a blocker that only the second list has is waiting too. A transaction that overtakes a queue becomes
// a blocker of all its waiters, and a search from each would take time that is cubic in the length of the queue.
func (d *detector) addsPath(before, after *edgeList) bool {
	d.search++
	for b := range before.all() {
		d.nodes[b].visited = d.search
	}
	for b := range after.all() {
		if n := &d.nodes[b]; n.visited != d.search && len(n.waits) > 0 {
			return true
		}
	}
	return false
}

// addEdges returns a list of edges to blockers. If they overlap enough with last, which may be any list
// or nil, the two share memory; see edgeList.
func (d *detector) addEdges(blockers []txnproto.TxnID, last *edgeList) *edgeList {
	l := freelist.Record(&d.freeLists)
	if from, to := d.overlap(blockers, last); to-from >= minSharedEdges && from <= maxPrefix {
		l.follow(last, to-from)
		l.prefix, blockers = d.appendEdges(l.prefix, blockers[:from]), blockers[to:]
	}
	l.nodes = d.appendEdges(l.nodes, blockers)
	return l
}

// overlap returns the range of blockers with which the window of last ends. It is empty if last cannot
// be extended.
func (d *detector) overlap(blockers []txnproto.TxnID, last *edgeList) (from, to int) {
	if last == nil || last.next != nil || len(last.nodes) < minSharedEdges {
		return 0, 0
	}
	txns, window := d.txns, last.nodes
	to = len(blockers)
	for to > 0 && blockers[to-1] != txns[window[len(window)-1]] {
		to--
	}
	n := min(to, len(window))
	window, blockers = window[len(window)-n:], blockers[to-n:to]
	for i := len(window) - 1; i >= 0; i-- {
		if txns[window[i]] != blockers[i] {
			return to - n + i + 1, to
		}
	}
	return to - n, to
}

func (d *detector) appendEdges(edges []nodeID, blockers []txnproto.TxnID) []nodeID {
	for _, txn := range blockers {
		b := d.ensureNode(txn)
		d.nodes[b].refs++
		edges = append(edges, b)
	}
	return edges
}

func (d *detector) removeEdges(l *edgeList) {
	for _, part := range [...][]nodeID{l.prefix, l.unshared()} {
		for _, b := range part {
			d.nodes[b].refs--
			d.freeIfIsolated(b)
		}
	}
	l.reset()
	d.freeLists = append(d.freeLists, l)
}

func (d *detector) ensureNode(txn txnproto.TxnID) nodeID {
	ref := d.index.Ref(txnproto.Key(txn))
	if *ref != 0 {
		return nodeID(*ref)
	}
	id := freelist.Index(&d.nodes, &d.free)
	*ref = int32(id)
	if int(id) == len(d.txns) {
		d.txns = append(d.txns, 0)
	}
	d.nodes[id].Txn, d.txns[id] = txn, txn
	return id
}

// waitOn returns n's wait on shard s, or nil.
func (n *node) waitOn(s txnproto.ShardID) *wait {
	for i := range n.waits {
		if n.waits[i].shard == s {
			return &n.waits[i]
		}
	}
	return nil
}

func (n *node) ensureWait(s txnproto.ShardID) *wait {
	if w := n.waitOn(s); w != nil {
		return w
	}
	n.waits = append(n.waits, wait{shard: s})
	return &n.waits[len(n.waits)-1]
}

func (d *detector) freeIfIsolated(id nodeID) {
	if n := &d.nodes[id]; n.refs == 0 && len(n.waits) == 0 {
		d.index.Delete(txnproto.Key(n.Txn))
		d.free = append(d.free, id)
	}
}

// endWait removes a wait, if the graph has it.
func (d *detector) endWait(from txnproto.ShardID, txn txnproto.TxnID, epoch uint64) {
	id := nodeID(d.index.Get(txnproto.Key(txn)))
	for i := range d.nodes[id].waits { // node 0 has none
		if w := &d.nodes[id].waits[i]; w.shard == from && w.epoch == epoch {
			d.removeWait(id, i)
			return
		}
	}
}

func (d *detector) removeWait(id nodeID, i int) {
	n := &d.nodes[id]
	d.removeEdges(n.waits[i].blockers)
	last := len(n.waits) - 1
	n.waits[i] = n.waits[last]
	n.waits = n.waits[:last]
	d.freeIfIsolated(id)
}

// removeShard removes all waits on shard s.
func (d *detector) removeShard(s txnproto.ShardID) {
	for id := range d.nodes {
		for i := range d.nodes[id].waits {
			if d.nodes[id].waits[i].shard == s {
				d.removeWait(nodeID(id), i)
				break
			}
		}
	}
}

// isWaiting reports whether node id still belongs to txn and has a wait.
func (d *detector) isWaiting(txn txnproto.TxnID, id nodeID) bool {
	n := &d.nodes[id]
	return n.Txn == txn && len(n.waits) > 0
}

// chooseVictim chooses the victim of d.cycle, and marks its wait as aborting. It returns the shard
// where the victim waits, and the msgAbort to send there.
func (d *detector) chooseVictim() (txnproto.ShardID, *txnproto.PeerMessage) {
	v := d.cycle[0]
	for _, s := range d.cycle[1:] {
		if d.victim(d.nodes[s.node].Candidate, d.nodes[v.node].Candidate) {
			v = s
		}
	}
	n := &d.nodes[v.node]
	w := &n.waits[v.wait]
	w.aborting = true
	d.abort = txnproto.PeerMessage{Kind: msgAbort, Txn: n.Txn}
	d.abort.Args[argEpoch], d.abort.Args[argSlot] = w.epoch, w.slot
	return w.shard, &d.abort
}

// findCycle searches breadth first for a shortest cycle through start, and stores it in d.cycle.
func (d *detector) findCycle(start nodeID) bool {
	if d.nodes[start].refs == 0 {
		return false
	}
	d.search++
	d.frontier = append(d.frontier[:0], start)
	d.nodes[start].visited = d.search
	for i := 0; i < len(d.frontier); i++ {
		v := d.frontier[i]
		for wi := range d.nodes[v].waits {
			w := &d.nodes[v].waits[wi]
			if w.aborting || d.alreadyExpanded(w) {
				continue
			}
			d.work.Steps += uint64(w.blockers.len())
			for b := range w.blockers.all() {
				if b == start {
					d.traceCycle(start, cycleStep{v, int32(wi)})
					return true
				}
				if n := &d.nodes[b]; n.visited != d.search && len(n.waits) > 0 {
					n.visited, n.from, n.through = d.search, v, int32(wi)
					d.frontier = append(d.frontier, b)
				}
			}
		}
	}
	return false
}

// alreadyExpanded reports whether the cycle search can skip w, because it has already followed the
// edges of a later request for X in the same queue, which include all of w's. This avoids a search that
// is quadratic in the length of a queue. w is not skipped if it was reported after that request, since
// it may have newer blockers.
func (d *detector) alreadyExpanded(w *wait) bool {
	q := &d.expanded[hashKey(w.key)]
	same := q.search == d.search && q.key == w.key && q.shard == w.shard
	if same && w.flags&rowOnly != 0 && w.report <= q.report && (w.flags&holdersOnly != 0 || w.epoch <= q.epoch) {
		return true
	}
	if w.flags&blockedByAll != 0 && (!same || w.epoch > q.epoch) {
		*q = expandedQueue{d.search, w.key, w.shard, w.epoch, w.report}
	}
	return false
}

// hashKey is Fibonacci hashing to an index in detector.expanded and detector.latest.
func hashKey(k txnproto.Key) uint8 { return uint8(uint64(k) * 0x9E3779B97F4A7C15 >> 56) }

// traceCycle stores in d.cycle the search path from start to last, in reverse order.
func (d *detector) traceCycle(start nodeID, last cycleStep) {
	d.cycle = append(d.cycle[:0], last)
	for v := last.node; v != start; v = d.nodes[v].from {
		d.cycle = append(d.cycle, cycleStep{d.nodes[v].from, d.nodes[v].through})
	}
}
