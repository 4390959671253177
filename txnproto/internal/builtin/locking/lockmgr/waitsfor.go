package lockmgr

import "interleave/txnproto"

// WaitsFor is the waits-for graph of one shard. It is not stored, but derived from the lock table.
// There is an edge Ti → Tj, and Tj is a blocker of Ti, if Ti waits for a lock and
//
//   - Tj holds a conflicting lock on the key, or
//   - Tj waits for a conflicting lock ahead of Ti in the queue, unless Ti's is a Request.Upgrade.
//
// A queue of n requests thus has O(n²) edges. A search is charged simulated CPU time for each edge
// that it examines (Work.Steps). Edges to transactions that it has already visited are counted
// without being traversed.
//
// Every slice that a method returns is valid until the next call.
type WaitsFor struct {
	table  *Table
	search uint64

	// Scratch space.
	blockers, cycle []*Txn
	ids             []txnproto.TxnID
	frontier        []searchNode
}

// searchNode is a transaction that a breadth-first search has reached from frontier[parent].
type searchNode struct {
	txn    *Txn
	parent int
}

// AppendBlockers appends the blockers of waiting request r: the holders in order of grant, then the
// waiters in queue order. A holder that is upgrading can appear twice.
func (r *Request) AppendBlockers(dst []*Txn) []*Txn {
	dst = r.appendBlockingHolders(dst)
	if r.Upgrade || r.SkipsQueue() {
		return dst
	}
	for w := r.Entry.queue.head; w != r; w = w.nextWaiter {
		if !w.SkipsQueue() && Conflict(w.Want, r.Want) {
			dst = append(dst, w.Txn)
		}
	}
	return dst
}

func (r *Request) appendBlockingHolders(dst []*Txn) []*Txn {
	for h := r.Entry.firstHolder; h != nil; h = h.nextHolder {
		if h != r && Conflict(h.Held, r.Want) {
			dst = append(dst, h.Txn)
		}
	}
	return dst
}

// Blockers returns the blockers of r, and charges a step of CPU time for each.
func (g *WaitsFor) Blockers(r *Request) []*Txn {
	g.blockers = r.AppendBlockers(g.blockers[:0])
	g.table.Work.Steps += uint64(len(g.blockers))
	return g.blockers
}

// BlockingHolders is Blockers without the waiters.
func (g *WaitsFor) BlockingHolders(r *Request) []*Txn {
	g.blockers = r.appendBlockingHolders(g.blockers[:0])
	g.table.Work.Steps += uint64(len(g.blockers))
	return g.blockers
}

// BlockerIDs returns the distinct blockers of r, for messages and reports. It charges no CPU time.
func (g *WaitsFor) BlockerIDs(r *Request) []txnproto.TxnID {
	g.ids = g.ids[:0]
	holderWaits := false
	for h := range r.Entry.Holders() {
		holderWaits = holderWaits || h.Waiting()
		if h != r && Conflict(h.Held, r.Want) {
			g.ids = append(g.ids, h.Txn.ID)
		}
	}
	switch q := r.Entry.queue; {
	case r.Upgrade || r.SkipsQueue():
	case q.plain(), q.skipping == 0 && q.wanted.gapModes == 0 && !holderWaits:
		// The row modes decide, whether the queue is sorted by arrival or by age.
		g.ids = q.appendConflicting(g.ids, r)
	default:
		ahead := q.ids[:q.position(r)]
		for w := q.head; len(ahead) > 0; w = w.nextDistinct() {
			n := min(w.Represents(), len(ahead))
			if !w.SkipsQueue() && Conflict(w.Want, r.Want) && !Conflict(w.Held, r.Want) {
				g.ids = append(g.ids, ahead[:n]...)
			}
			ahead = ahead[n:]
		}
	}
	return g.ids
}

// NewSearch starts a graph search, and returns its number, with which to mark Txn.Visited.
func (g *WaitsFor) NewSearch() uint64 {
	g.search++
	return g.search
}

// Expand is Blockers for use in a graph search. It charges for all blockers of r, but omits those that
// it has returned since NewSearch for another request with the same key and mode. A search thus
// traverses a queue once per lock mode, and not once per waiter.
func (g *WaitsFor) Expand(r *Request) []*Txn {
	if !r.queuesFor(r.Want) {
		return g.Blockers(r)
	}
	// Resume at the nearest earlier request for the same mode whose blockers have been returned.
	w := r
	for w != nil && (!w.queuesFor(r.Want) || w.countedIn != g.search) {
		w = w.prevWaiter
	}
	omitted := 0
	if g.blockers = g.blockers[:0]; w != nil {
		omitted = int(w.numBlockers)
	} else {
		g.blockers, w = r.appendBlockingHolders(g.blockers), r.Entry.queue.head
	}
	for ; ; w = w.nextWaiter {
		if w.queuesFor(r.Want) {
			w.numBlockers, w.countedIn = int32(omitted+len(g.blockers)), g.search
		}
		if w == r {
			break
		}
		if !w.SkipsQueue() && Conflict(w.Want, r.Want) {
			g.blockers = append(g.blockers, w.Txn)
		}
	}
	g.table.Work.Steps += uint64(omitted + len(g.blockers))
	return g.blockers
}

// ExpandWithinKey is Expand for the first request of a search that expands every waiter it reaches, but looks only
// for transactions that are not waiting. On a hot row, these are the holders. It then omits the waiters that lead to no
// other holder, and charges for their edges in constant time.
func (g *WaitsFor) ExpandWithinKey(r *Request) []*Txn {
	q, held := r.Entry.queue, &r.Entry.Held
	if r != q.tail || !q.plain() || (q.wanted.rowModes|held.rowModes)&^setOf(S, X) != 0 {
		return g.Expand(r)
	}
	for h := range r.Entry.Holders() {
		if h.Txn.Waiting() {
			return g.Expand(r)
		}
	}
	// The search reaches r, the last writer, and all waiters ahead of that.
	readers, writers := int(q.wanted.rows[S]), int(q.wanted.rows[X])
	for w := r; w != nil && w.Want.Row == S; w = w.prevWaiter {
		readers--
	}
	if r.Want.Row == S {
		readers++
	}
	// Each pair of them with a writer has one edge, and so has each such pair of a waiter and a holder.
	sharing, excluding := int(held.rows[S]), int(held.rows[X])
	edges := writers*(writers-1)/2 + writers*(readers+sharing+excluding) + readers*excluding
	g.blockers = r.appendBlockingHolders(g.blockers[:0])
	if r.Want.Row == S && sharing > 0 {
		// r reaches the holders through the writer at the head, which is charged when the search expands it.
		g.blockers = append(g.blockers, q.head.Txn)
		edges -= sharing
	}
	g.table.Work.Steps += uint64(edges)
	return g.blockers
}

// queuesFor reports whether r waits for l in FIFO order: it is not an upgrade, and does not skip the
// queue. Such a request has all the blockers of any such request ahead of it.
func (r *Request) queuesFor(l Lock) bool { return r.Want == l && r.Held == Lock{} && !r.SkipsQueue() }

// FindCycle returns the transactions on a cycle through start, or nil. The search is breadth first,
// so the cycle is a shortest one: it has no transaction that is merely queued between two members,
// whose abort would not resolve the deadlock. REQUIRES: start is waiting, and the queues are FIFO.
func (g *WaitsFor) FindCycle(start *Txn) []*Txn {
	if steps, ok := start.Wait.Request.stepsBehindWriters(); ok {
		g.table.Work.Steps += uint64(steps)
		return nil
	}
	search := g.NewSearch()
	start.Visited = search
	g.frontier = append(g.frontier[:0], searchNode{start, -1})
	for i := 0; i < len(g.frontier); i++ {
		t := g.frontier[i].txn
		if !t.Waiting() || t.Wait.Request.alreadyExpanded(search) {
			continue
		}
		var blockers []*Txn
		if r := t.Wait.Request; t == start && r.Want.Row == X && r.Entry.queue.plain() {
			// The waiters ahead of r have no blockers beyond r's own, so only the holders can lead to a
			// cycle.
			blockers = g.BlockingHolders(r)
			g.table.Work.Steps += uint64(r.Entry.queue.position(r))
		} else {
			blockers = g.Expand(r)
		}
		for _, b := range blockers {
			if b == start {
				g.cycle = g.cycle[:0]
				for at := i; at >= 0; at = g.frontier[at].parent {
					g.cycle = append(g.cycle, g.frontier[at].txn)
				}
				return g.cycle
			}
			if b.Visited != search {
				b.Visited = search
				g.frontier = append(g.frontier, searchNode{b, i})
			}
		}
	}
	return nil
}

// stepsBehindWriters returns the number of edges that FindCycle would examine for a reader r of a hot
// row: its own, and those of each writer ahead of it. It returns false unless the only waiters that can
// block r want X, and no holder is waiting. No path then leaves the key, so there is no cycle.
func (r *Request) stepsBehindWriters() (steps int, ok bool) {
	q := r.Entry.queue
	if !q.plain() || r.Want.Row == X || conflicts[r.Want.Row]&q.wanted.rowModes != setOf(X) {
		return 0, false
	}
	rowHolders := 0
	for h := range r.Entry.Holders() {
		if h.Txn.Waiting() {
			return 0, false
		}
		if h.Held.Row != None {
			rowHolders++
		}
		if Conflict(h.Held, r.Want) {
			steps++
		}
	}
	for ahead, m := range q.modes[:q.position(r)] {
		if m == X {
			steps += 1 + rowHolders + ahead
		}
	}
	return steps, true
}

// alreadyExpanded reports whether the search has already reached all blockers of r. If not, the
// caller must visit them next. A new request for X is blocked by every row lock that is held or
// queued ahead of it, so after its expansion the row requests ahead of it add nothing, and the search
// is not charged for them.
func (r *Request) alreadyExpanded(search uint64) bool {
	q := r.Entry.queue
	if q.search == search && r.Want.Gap == None && (r.Upgrade || r.arrival <= q.expandedTo) {
		return true
	}
	if !r.Upgrade && !r.SkipsQueue() && r.Want.Row == X && (q.search != search || q.expandedTo < r.arrival) {
		q.search, q.expandedTo = search, r.arrival
	}
	return false
}
