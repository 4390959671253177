// Package programs lets several shards run one transaction's program. A simulated program belongs to
// its client and can run only once, so the first result is kept for the others. It is not a way to
// share knowledge: each caller must have read the same rows by itself, or the run fails.
package programs

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// Runner runs an attempt's program on rows that are sorted by key; see nodes.Clients.
type Runner interface {
	Run(tx *txnproto.Info, rows []txnproto.Row, refused bool) wire.Ran
}

// Results holds the results of a cluster's programs. The zero value is empty.
type Results struct {
	kept   map[txnproto.TxnID]result
	newest []txnproto.TxnID // by client: the latest attempt that has run
	rows   []txnproto.Row   // scratch
}

type result struct {
	wire.Ran
	hash uint64 // of the rows
}

// Run returns the result of tx's program on the given rows. It is Undecided after Discard.
func (r *Results) Run(programs Runner, tx *txnproto.Info, sets []*commit.ReadSet) wire.Ran {
	for int(tx.Client) >= len(r.newest) {
		r.newest = append(r.newest, 0)
	}
	hash, stale := summarize(sets)
	if tx.ID > r.newest[tx.Client] {
		r.newest[tx.Client] = tx.ID
		ran := programs.Run(tx, r.merge(sets), stale)
		if r.kept == nil {
			r.kept = map[txnproto.TxnID]result{}
		}
		r.kept[tx.ID] = result{ran, hash}
		return ran
	}
	first, ok := r.kept[tx.ID]
	if !ok {
		return wire.Ran{Outcome: txnproto.Undecided}
	}
	if hash != first.hash {
		panic(fmt.Sprintf("nodes: execution is not deterministic: %v runs again on other rows: %+v", tx.ID, r.merge(sets)))
	}
	return first.Ran
}

// Discard frees a result.
func (r *Results) Discard(txn txnproto.TxnID) { delete(r.kept, txn) }

// Len is the number of results that are kept.
func (r *Results) Len() int { return len(r.kept) }

// SameRows reports whether a program would get the same result from two sets.
func SameRows(a, b *commit.ReadSet) bool {
	first, _ := summarize([]*commit.ReadSet{a})
	second, _ := summarize([]*commit.ReadSet{b})
	return first == second
}

// golden is 2^64 divided by the golden ratio, a multiplier that spreads consecutive numbers.
const golden = 0x9e3779b97f4a7c15

// summarize hashes what determines a result, in any order. Deleted rows do not count, because
// replicas purge them at different times.
func summarize(sets []*commit.ReadSet) (hash uint64, stale bool) {
	for _, set := range sets {
		if set.Stale {
			return 1, true
		}
		for i := range set.Rows {
			if row := &set.Rows[i]; row.Exists {
				hash += (uint64(row.Key)*golden | 1) * (uint64(row.Version)*golden + uint64(row.Value) + 1)
			}
		}
	}
	return hash, false
}

// merge returns a copy of the rows, sorted and followed by the placeholders of purged ones.
func (r *Results) merge(sets []*commit.ReadSet) []txnproto.Row {
	rows := r.rows[:0]
	for _, set := range sets {
		rows = append(rows, set.Rows...)
	}
	slices.SortFunc(rows, func(a, b txnproto.Row) int { return cmp.Compare(a.Key, b.Key) })
	rows = slices.CompactFunc(rows, func(a, b txnproto.Row) bool { return a.Key == b.Key })
	for _, set := range sets {
		rows = append(rows, set.Purged...)
	}
	r.rows = rows
	return rows
}
