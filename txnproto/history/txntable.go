package history

import (
	"fmt"
	"math"
)

// txnTable assigns consecutive indexes, starting at 0, to the transactions of a graph. The index of a transaction
// is called its graph node, or just its node. Committed transactions come first, in the order of their commit
// records; only they are part of the serialization graph. Aborted transactions and transactions without an outcome
// follow. They need indexes because a read may have seen their versions.
type txnTable struct {
	nodes     idTable // maps a TxnID to the transaction's index in this table
	ids       []TxnID // maps a transaction's index in this table to its TxnID
	committed uint32  // the number of committed transactions
	aborted   []bool  // aborted[i] is set if the transaction with index committed+i has an abort record

	// levels[n] is the isolation level promised to the committed transaction with index n. The slice is nil if all
	// transactions are checked against Options.Promised.
	levels []Level
	// missing[n] is the number of versions that the committed transaction with index n has yet to install: the number
	// that its commit record states, minus the number installed.
	missing []int32
}

// unknownWrites is the initial value of txnTable.missing for a commit with WritesUnknown. It is so
// far below zero that it is still recognizable after the installed versions are subtracted.
const unknownWrites = math.MinInt32 / 2

// expectedWrites converts Commit.Writes to the initial value of txnTable.missing.
func expectedWrites(writes int) int32 {
	if writes == WritesUnknown {
		return unknownWrites
	}
	return int32(min(writes, math.MaxInt32/2))
}

// writesKnown reports whether the commit record of a transaction states how many versions the transaction
// installs.
func (t *txnTable) writesKnown(node uint32) bool { return t.missing[node] > unknownWrites/2 }

// addCommitted adds the transaction of a commit record to the table, at the next index. A second commit record of the
// same transaction is reported to f as an inconsistency. The second record still gets its own index, so that the nth
// commit record always has index n.
//
// REQUIRES: no uncommitted transaction has been added yet.
func (t *txnTable) addCommitted(txn TxnID, writes int32, f *findings) {
	if !t.nodes.put(uint64(txn), t.committed) {
		f.committedTwice(txn)
	}
	t.ids = append(t.ids, txn)
	t.missing = append(t.missing, writes)
	t.committed++
}

// node returns the index of a transaction in the table. An unknown transaction is added as uncommitted.
func (t *txnTable) node(txn TxnID) uint32 {
	if n, ok := t.nodes.get(uint64(txn)); ok {
		return n
	}
	n := uint32(len(t.ids))
	t.nodes.put(uint64(txn), n)
	t.ids = append(t.ids, txn)
	t.aborted = append(t.aborted, false)
	if n >= maxNodes {
		panic(fmt.Sprintf("history: more than %d transactions in one window: set a smaller WindowBytes", maxNodes))
	}
	return n
}

func (t *txnTable) markAborted(txn TxnID, f *findings) {
	if n := t.node(txn); n < t.committed {
		f.committedAndAborted(txn)
	} else {
		t.aborted[n-t.committed] = true
	}
}

// countInstalled records that the transaction with the given index has installed n more versions.
func (t *txnTable) countInstalled(node uint32, n int) {
	if node < t.committed {
		t.missing[node] -= int32(n)
	}
}
