package ssi

import (
	"iter"

	"interleave/txnproto"
)

// sireadLocks holds the SIREAD locks of one shard, on exactly the rows and key ranges that were read.
type sireadLocks struct {
	rows     Index
	ranges   []rangeLocks // by ID
	scanners []ID         // the transactions that hold range locks
}

// rangeLocks are the range locks of one transaction.
type rangeLocks struct {
	held     []keyRange
	position int // in scanners, if held is not empty
}

// keyRange is the interval [lo, hi).
type keyRange struct{ lo, hi txnproto.Key }

func (l *sireadLocks) lockRange(id ID, lo, hi txnproto.Key) {
	for int(id) >= len(l.ranges) {
		l.ranges = append(l.ranges, rangeLocks{})
	}
	own := &l.ranges[id]
	if len(own.held) == 0 {
		own.position = len(l.scanners)
		l.scanners = append(l.scanners, id)
	}
	own.held = append(own.held, keyRange{lo, hi})
}

// rangesCovering yields each transaction with a range lock that covers k.
func (l *sireadLocks) rangesCovering(k txnproto.Key) iter.Seq[ID] {
	return func(yield func(ID) bool) {
		for _, id := range l.scanners {
			if l.ranges[id].covers(k) && !yield(id) {
				return
			}
		}
	}
}

func (r *rangeLocks) covers(k txnproto.Key) bool {
	for _, held := range r.held {
		if held.lo <= k && k < held.hi {
			return true
		}
	}
	return false
}

// release releases all locks of a transaction.
func (l *sireadLocks) release(id ID) {
	l.rows.RemoveAll(id)
	if int(id) >= len(l.ranges) || len(l.ranges[id].held) == 0 {
		return
	}
	own, last := &l.ranges[id], l.scanners[len(l.scanners)-1]
	l.scanners[own.position], l.ranges[last].position = last, own.position
	l.scanners, own.held = l.scanners[:len(l.scanners)-1], own.held[:0]
}
