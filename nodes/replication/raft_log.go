package replication

import (
	"slices"
	"sort"

	"github.com/hashicorp/raft"
)

// logPosition identifies a log entry.
type logPosition struct{ term, index uint64 }

// before reports whether a log that ends at p is less up-to-date than one that ends at q.
func (p logPosition) before(q logPosition) bool {
	return p.term < q.term || p.term == q.term && p.index < q.index
}

// raftLog is a sequence of consecutive log entries. A leader encodes its commands back to back
// (see commandBuffer), and all replicas store the same bytes. The log keeps each such run of
// entries as one segment, so an entry takes four bytes, and no pointer for the garbage collector
// to follow.
type raftLog []segment

// segment is one or more entries that differ only in index and data, and whose data is adjacent
// in memory.
type segment struct {
	first raft.Log // its Data holds the data of all the entries
	ends  []uint32 // the offset in first.Data at which each entry's data ends
}

func (s *segment) lastIndex() uint64 { return s.first.Index + uint64(len(s.ends)) - 1 }

// offset returns where the data of the segment's i-th entry starts.
func (s *segment) offset(i uint64) uint32 {
	if i == 0 {
		return 0
	}
	return s.ends[i-1]
}

// continuesWith reports whether l, the next entry, can join s.
func (s *segment) continuesWith(l *raft.Log) bool {
	f := &s.first
	spare := f.Data[len(f.Data):cap(f.Data)]
	return len(l.Data) > 0 && len(l.Data) <= len(spare) && &l.Data[0] == &spare[0] &&
		l.Term == f.Term && l.Type == f.Type && l.AppendedAt == f.AppendedAt && l.Extensions == nil && f.Extensions == nil
}

// span returns the indexes of the first and the last entry, or zeros if the log is empty.
func (g raftLog) span() (first, last uint64) {
	if len(g) == 0 {
		return 0, 0
	}
	return g[0].first.Index, g[len(g)-1].lastIndex()
}

// find returns the position of the first segment that ends at index or later.
func (g raftLog) find(index uint64) int {
	if n := len(g) - 1; n >= 0 && g[n].first.Index <= index && index <= g[n].lastIndex() {
		return n
	}
	return sort.Search(len(g), func(i int) bool { return g[i].lastIndex() >= index })
}

// get sets l to the entry at index and reports whether there is one.
func (g raftLog) get(index uint64, l *raft.Log) bool {
	at := g.find(index)
	if at == len(g) || index < g[at].first.Index {
		return false
	}
	s := &g[at]
	i := index - s.first.Index
	*l = s.first
	l.Index, l.Data = index, s.first.Data[s.offset(i):s.ends[i]]
	return true
}

// add appends l. REQUIRES: it follows the last entry, if there is one.
func (g *raftLog) add(l *raft.Log) {
	if n := len(*g); n > 0 && (*g)[n-1].continuesWith(l) {
		s := &(*g)[n-1]
		s.first.Data = s.first.Data[:len(s.first.Data)+len(l.Data)]
		s.ends = append(s.ends, uint32(len(s.first.Data)))
		return
	}
	*g = append(*g, segment{*l, []uint32{uint32(len(l.Data))}})
}

// split returns the entries before index and those from index on. Both are independent of each
// other, and replace g.
func (g raftLog) split(index uint64) (before, from raftLog) {
	at := g.find(index)
	before, from = slices.Clone(g[:at]), slices.Clone(g[at:])
	if len(from) == 0 || index <= from[0].first.Index {
		return before, from
	}
	head, tail := from[0], &from[0]
	n := index - head.first.Index
	offset := head.offset(n)
	tail.first.Index, tail.first.Data, tail.ends = index, head.first.Data[offset:], slices.Clone(head.ends[n:])
	for i := range tail.ends {
		tail.ends[i] -= offset
	}
	head.first.Data, head.ends = head.first.Data[:offset], head.ends[:n]
	return append(before, head), from
}
