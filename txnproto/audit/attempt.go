package audit

import (
	"cmp"
	"math/bits"
	"slices"

	"interleave/txnproto"
)

// attempt is what a Ledger knows of one execution of a transaction.
type attempt struct {
	writeSet
	read         readSet
	txn          txnproto.TxnID
	request      txnproto.RequestID
	level        txnproto.Level
	committing   bool // its program has asked to commit
	acknowledged bool
	installed    int         // of writes
	next         *attempt    // in an attemptTable
	reads        []readRange // only for the staleness check
}

// attemptTable is a chained hash table of attempts by their IDs, which are nearly consecutive.
type attemptTable []*attempt

func newAttemptTable(clients int) attemptTable { return make(attemptTable, 4<<bits.Len(uint(clients))) }

func (t attemptTable) bucket(txn txnproto.TxnID) **attempt { return &t[int(txn)&(len(t)-1)] }

// link returns the pointer to the attempt, which is nil if there is none.
func (t attemptTable) link(txn txnproto.TxnID) **attempt {
	p := t.bucket(txn)
	for *p != nil && (*p).txn != txn {
		p = &(*p).next
	}
	return p
}

func (t attemptTable) add(a *attempt) {
	head := t.bucket(a.txn)
	a.next, *head = *head, a
}

func (t attemptTable) remove(a *attempt) { *t.link(a.txn) = a.next }

func (t attemptTable) inOrder() (all []*attempt) {
	for _, a := range t {
		for ; a != nil; a = a.next {
			all = append(all, a)
		}
	}
	slices.SortFunc(all, func(a, b *attempt) int { return cmp.Compare(a.txn, b.txn) })
	return all
}
