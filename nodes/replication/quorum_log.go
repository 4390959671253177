package replication

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
)

// quorumLog holds the entries after base and up to last.
type quorumLog struct {
	ring       []quorumEntry // its size is a power of two
	base, last uint64
	released   uint64 // the entries up to here have only their size and timing
}

// quorumEntry is a log entry with its size and timing.
type quorumEntry struct {
	*shardlog.Entry
	syncedAt  event.Time    // when the leader's disk synced it
	diskShare time.Duration // its share of that sync
	bytes     int32         // on disk and in messages
	rows      int32         // that it writes
	decoded   bool          // from the backlog; the host's original is already released
}

func (l *quorumLog) entry(index uint64) *quorumEntry { return &l.ring[index&uint64(len(l.ring)-1)] }

func (l *quorumLog) add(e *shardlog.Entry, bytes int, decoded bool) {
	if int(l.last-l.base) == len(l.ring) {
		l.ring = slices.Repeat(l.ring, 2) // each index finds its entry in one of the halves
	}
	l.last++
	slot := l.entry(l.last)
	slot.Entry, slot.bytes, slot.rows, slot.decoded = e, int32(bytes), int32(rowsOf(e)), decoded
}

// size returns the bytes and the rows of the entries after from and up to to.
func (l *quorumLog) size(from, to uint64) (bytes, rows int32) {
	for i := from + 1; i <= to; i++ {
		e := l.entry(i)
		bytes, rows = bytes+e.bytes, rows+e.rows
	}
	return bytes, rows
}

// markSynced records that the entries after from and up to to were synced together, in the given disk time.
func (l *quorumLog) markSynced(from, to uint64, now event.Time, diskTime time.Duration) {
	share := diskTime / time.Duration(to-from)
	for i := from + 1; i <= to; i++ {
		e := l.entry(i)
		e.syncedAt, e.diskShare = now, share
	}
}
