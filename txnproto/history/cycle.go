package history

import (
	"fmt"
	"slices"
)

// cycle is a sequence of links in which each starts at the node where the previous one ends, and
// the last ends where the first starts.
type cycle []link

// link is one step of a cycle. Unlike the edge type, it does not record the versions that cause the
// dependency.
type link struct {
	from, to uint32 // committed transactions, as graph node indexes
	kind     EdgeKind
}

// normalize rotates the cycle so that it starts at the smallest node index. cycle.key then returns the same string
// for all rotations of a cycle.
func (c cycle) normalize() cycle {
	first := 0
	for i := range c {
		if c[i].from < c[first].from {
			first = i
		}
	}
	return append(slices.Clone(c[first:]), c[:first]...)
}

// key returns a map key that identifies a normalized cycle within one graph.
func (c cycle) key() string {
	parts := make([]uint64, len(c))
	for i, l := range c {
		parts[i] = uint64(l.from)<<kindBits | uint64(l.kind)
	}
	return signature('c', parts...)
}

// simplify shortens c to a cycle that visits no transaction twice and, like c, has no two consecutive
// anti-dependencies. c may visit a transaction twice because it comes from the search for snapshot isolation
// violations, whose graph has two vertices for each transaction (see view.layered).
//
// A repeated node divides c into two shorter cycles, and at least one of them has no consecutive
// anti-dependencies. Only the edges at the repeated node become newly consecutive. If both shorter cycles
// had two anti-dependencies there, all four edges at that node would be anti-dependencies, and c would
// have had consecutive ones too.
func (c cycle) simplify() cycle {
	for i := range c {
		for j := i + 1; j < len(c); j++ {
			if c[i].from != c[j].from {
				continue
			}
			inner := c[i:j]
			outer := append(slices.Clone(c[:i]), c[j:]...)
			if outer.shape().breaksSnapshot() && (!inner.shape().breaksSnapshot() || len(outer) < len(inner)) {
				return outer.normalize().simplify()
			}
			return inner.normalize().simplify()
		}
	}
	return c
}

// shape holds the properties of a cycle that determine its phenomenon and the levels that it breaks.
type shape struct {
	anti      int  // the number of anti-dependencies, on items or on predicates
	predicate int  // the number of predicate anti-dependencies
	wr        int  // the number of read dependencies
	realTime  int  // the number of real-time edges
	adjacent  bool // two anti-dependencies are consecutive
}

func (c cycle) shape() shape {
	var s shape
	for i, l := range c {
		switch l.kind {
		case WW:
		case WR:
			s.wr++
		case RW:
			s.anti++
		case PredicateRW:
			s.anti++
			s.predicate++
		case RealTime:
			s.realTime++
		default:
			panic(fmt.Sprintf("history: unknown edge kind %d", l.kind))
		}
		if next := c[(i+1)%len(c)]; l.kind.isAntiDependency() && next.kind.isAntiDependency() {
			s.adjacent = true
		}
	}
	return s
}

// phenomenon returns the Kind of anomaly of a cycle with the properties s. For a lost update or an OTV it returns
// GSingle. These two special cases depend on the keys and the reads, so only classifier.classify can recognize them.
func (s shape) phenomenon() Kind {
	switch {
	case s.realTime > 0:
		return GRealTime
	case s.anti == 0 && s.wr == 0:
		return G0
	case s.anti == 0:
		return G1c
	case s.anti == 1:
		return GSingle
	case !s.adjacent:
		return GNonadjacent
	case s.predicate > 0:
		return G2
	default:
		return G2Item
	}
}

// breaks returns the levels that prohibit a cycle of this shape.
func (s shape) breaks() levelSet {
	switch {
	case s.realTime > 0:
		return onlyStrict
	case s.anti == 0 && s.wr == 0:
		return allLevels
	case s.anti == 0:
		return atLeastReadCommitted
	}
	broken := atLeastSerializable
	if s.breaksSnapshot() {
		broken |= atLeastSnapshot
	}
	if s.predicate == 0 {
		broken |= atLeastRepeatableRead
	}
	return broken
}

// breaksSnapshot reports whether snapshot isolation prohibits the cycle. Snapshot isolation allows only
// cycles with two consecutive anti-dependencies.
func (s shape) breaksSnapshot() bool { return s.anti == 1 || !s.adjacent }
