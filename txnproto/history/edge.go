package history

import "fmt"

// EdgeKind is the type of dependency that orders one transaction before another.
type EdgeKind uint8

// The kinds of edges from T1 to T2.
const (
	WW          EdgeKind = iota // write dependency: T2 overwrote a version of T1
	WR                          // read dependency: T2 read a version of T1
	RW                          // item anti-dependency: T2 overwrote a version that T1 read
	PredicateRW                 // predicate anti-dependency: T2 inserted or deleted in a range that T1 scanned
	RealTime                    // real-time order: T1 ended before T2 began
)

// MarshalText returns the same name as String.
func (k EdgeKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// String returns the name of the edge kind, as it appears in the explanation of an anomaly.
func (k EdgeKind) String() string {
	switch k {
	case WW:
		return "ww"
	case WR:
		return "wr"
	case RW:
		return "rw"
	case PredicateRW:
		return "predicate rw"
	case RealTime:
		return "real-time"
	default:
		panic(fmt.Sprintf("history: unknown edge kind %d", uint8(k)))
	}
}

func (k EdgeKind) isAntiDependency() bool { return k == RW || k == PredicateRW }

// edgeKinds is a set of edge kinds, one bit each.
type edgeKinds uint8

func (s edgeKinds) has(k EdgeKind) bool { return s&(1<<k) != 0 }

const (
	onlyWW           = edgeKinds(1 << WW)
	dependencies     = onlyWW | 1<<WR
	antiDependencies = edgeKinds(1<<RW | 1<<PredicateRW)
	itemEdges        = dependencies | 1<<RW
	dsgEdges         = dependencies | antiDependencies // all kinds except RealTime
)

// edge is an edge of the serialization graph, with the versions that cause it.
type edge struct {
	from, to uint32 // committed transactions, as graph node indexes
	kind     EdgeKind
	// seen is the versionOrder index of the version that was read, possibly with the flag constant named outside.
	// For a ww edge, it is the index of the overwritten version.
	seen uint32
	// next is the versionOrder index of the version that overwrote edge.seen. For a wr edge, it equals edge.seen.
	next uint32
}
