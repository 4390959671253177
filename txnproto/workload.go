package txnproto

import (
	"time"

	"interleave/internal/kernel/rng"
)

// Generator produces the requests of one client or of an open-loop arrival process. The n-th program
// depends only on n and the generator's random streams, never on results or times.
type Generator interface {
	// Next returns the next request's program. recycled is nil, or a finished program of this
	// generator whose memory may be reused.
	Next(recycled Program) Program
}

// Workload defines the initial data, the transactions and the invariant of the final state.
type Workload interface {
	// Classes names the transaction classes, indexed by ClassID.
	Classes() []string
	// InitialKeys returns the number n of initial rows, which have the keys 0 to n-1. For a Sparse
	// workload, n is only an exclusive upper bound of the keys.
	InitialKeys() uint64
	// Initial returns the initial value of k. REQUIRES: k has a row in the initial state; see
	// HoldsAtStart.
	Initial(k Key) Value
	// ValueBytes returns the size of one row in messages and on disk.
	ValueBytes() int
	// Generator returns the request source named name ("client/17", "arrivals").
	Generator(seed rng.Seed, name string, client ClientID) Generator
	// Check returns an error that names the invariant which the final state breaks, or nil.
	Check(final View) error
}

// Sparse is implemented by workloads whose initial rows have gaps between their keys, as
// the rows of several tables have.
type Sparse interface {
	// From returns the smallest initial key >= k, or false if there is none.
	From(k Key) (Key, bool)
}

// HoldsAtStart reports whether k holds a row of w in the initial state.
func HoldsAtStart(w Workload, k Key) bool {
	if uint64(k) >= w.InitialKeys() {
		return false
	}
	if s, ok := w.(Sparse); ok {
		next, ok := s.From(k)
		return ok && next == k
	}
	return true
}

// Prioritized is implemented by workloads whose classes have priorities. The flag --priority overrides
// them.
type Prioritized interface{ Priority(c ClassID) Priority }

// KeyNamer is implemented by workloads that give their keys readable names in reports.
type KeyNamer interface{ KeyName(k Key) string }

// Standardized is implemented by workloads whose specification prescribes metrics, such as TPC-C.
type Standardized interface{ Standard() Standard }

// Standard describes the metrics that a benchmark specification prescribes.
type Standard struct {
	Counted ClassID         // the class whose throughput is the benchmark's result
	Counts  string          // its name in the plural, such as "new orders"
	Limits  []time.Duration // limits on the 90th percentile of latency, by class
}

// Grouped is implemented by workloads whose keys form contiguous groups that must stay on one shard,
// such as the rows of a warehouse.
type Grouped interface {
	// GroupKeys returns the number of keys per group. Key k is in group k / GroupKeys.
	GroupKeys() Key
}

// Divided is implemented by workloads whose transactions choose their rows by shard.
type Divided interface {
	// Divide is called before the first generator is created. rows returns the initial keys of a
	// shard: first, first+step and so on, n in all.
	Divide(shards int, rows func(ShardID) (first, step Key, n uint64)) error
}

// View reads the committed state of the whole database.
type View interface {
	// Get returns the latest committed version of k.
	Get(k Key) Row
	// Inserted calls f, in key order, for every present row that was not in the initial state.
	Inserted(f func(Row))
	// Deleted calls f, in key order, for every initial row that has been deleted.
	Deleted(f func(Key))
}
