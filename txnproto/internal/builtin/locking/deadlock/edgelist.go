package deadlock

import "iter"

// edgeList holds the outgoing edges of one wait in the detector's graph.
//
// In a queue for an exclusive lock, each request waits for all those ahead of it, so n waiters have
// O(n²) edges. Their lists are overlapping windows on one sequence, and share its memory:
//
//	sequence          T1 T2 T3 T4
//	T3 waits for      T1 T2
//	T4 waits for      T1 T2 T3
//	T5 waits for         T2 T3 T4    T1 had committed when T5 arrived
//
// The readers in a queue wait only for writers, so their lists share a second sequence. Shared locks
// are released in any order, so the first few edges of a list may lie outside its window.
//
// The lists of one sequence form a chain. Invariant: along a chain, neither start nor end decreases.
type edgeList struct {
	prefix     []nodeID // the edges before the window
	nodes      []nodeID // the window
	start      int      // the position of nodes[0] in the sequence
	prev, next *edgeList
}

const (
	// minSharedEdges is the least overlap of two lists that share memory. A shorter list reuses its own
	// array, which avoids allocation.
	minSharedEdges = 32
	// maxPrefix bounds the prefix, which the following lists would repeat. A list that needs a longer one
	// starts a new sequence.
	maxPrefix = 64
)

func (l *edgeList) len() int { return len(l.prefix) + len(l.nodes) }

// all yields the edges in the order of the report.
func (l *edgeList) all() iter.Seq[nodeID] {
	return func(yield func(nodeID) bool) {
		for _, part := range [...][]nodeID{l.prefix, l.nodes} {
			for _, b := range part {
				if !yield(b) {
					return
				}
			}
		}
	}
}

func (l *edgeList) end() int { return l.start + len(l.nodes) }

// follow makes the empty list l share the final n edges of last, and links l after last in their chain
// of overlapping lists.
func (l *edgeList) follow(last *edgeList, n int) {
	l.nodes, l.start = last.nodes[len(last.nodes)-n:], last.end()-n
	l.prev, last.next = last, l
}

// unshared returns the edges in l's window that it shares with no other list.
func (l *edgeList) unshared() []nodeID {
	from, to := l.start, l.end()
	if l.prev != nil {
		from = max(from, l.prev.end())
	}
	if l.next != nil {
		to = min(to, l.next.start)
	}
	if from >= to {
		return nil
	}
	return l.nodes[from-l.start : to-l.start]
}

// reset removes l from its chain and empties it. It keeps its array if no other list uses that.
func (l *edgeList) reset() {
	if l.prev != nil {
		l.prev.next, l.nodes = l.next, nil
	}
	if l.next != nil {
		l.next.prev, l.nodes = l.prev, nil
	}
	*l = edgeList{prefix: l.prefix[:0], nodes: l.nodes[:0]}
}
