package hardware

import (
	"maps"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Latches are the latches of rows. Each is a first-come, first-served queue whose service times are known on
// arrival, so it is only the time at which it becomes free, and needs no events. The zero value is ready for use.
type Latches struct {
	rows    map[txnproto.Key]latch // those that are held or hot, and those used since the last prune
	pruneAt int                    // the number of rows at which prune runs next
	since   event.Time             // the start of the statistics
	stats   LatchStats
}

type latch struct {
	freeAt event.Time
	busy   time.Duration // since Latches.since, up to freeAt
	added  event.Time    // when the row entered the table
}

// LatchStats describes the use of the latches since the last ResetStats.
type LatchStats struct {
	Held    time.Duration // the total of all holds
	Waits   uint64        // the holds that had to wait
	Waited  time.Duration // the total of their waits
	Busiest float64       // the utilization of the busiest latch

	Reads, Writes bool // an operation of that kind has taken a latch
}

// NoteAccess records that an operation takes a latch.
func (l *Latches) NoteAccess(kind txnproto.OpKind) {
	if kind == txnproto.Read {
		l.stats.Reads = true
	} else {
		l.stats.Writes = true
	}
}

// Hold queues a hold of length d on the latch of row k, and returns when it begins.
func (l *Latches) Hold(k txnproto.Key, now event.Time, d time.Duration) event.Time {
	if len(l.rows) >= l.pruneAt {
		l.prune(now)
	}
	row, known := l.rows[k]
	if !known {
		row.added = now
	}
	if row.freeAt > now {
		l.stats.Waits++
		l.stats.Waited += row.freeAt.Sub(now)
	}
	start := max(row.freeAt, now)
	row.freeAt, row.busy = start.Add(d), row.busy+d
	l.rows[k] = row
	l.stats.Held += d
	return start
}

// prune forgets the latches that are free and mostly idle, so that the table does not grow with the database.
func (l *Latches) prune(now event.Time) {
	const (
		minRows  = 1024
		idleness = 8 // a latch is kept if it has been busy for one part in this many
	)
	if l.rows == nil {
		l.rows = map[txnproto.Key]latch{}
	}
	// order: each row is tested independently
	maps.DeleteFunc(l.rows, func(_ txnproto.Key, row latch) bool {
		return row.freeAt <= now && row.busy < now.Sub(row.added)/idleness
	})
	l.pruneAt = max(2*len(l.rows), minRows)
}

// Backlog returns the time from now until all latches are free.
func (l *Latches) Backlog(now event.Time) (longest time.Duration) {
	for _, row := range l.rows { // order: a maximum does not depend on it
		longest = max(longest, row.freeAt.Sub(now))
	}
	return longest
}

// Stats returns the statistics up to now.
func (l *Latches) Stats(now event.Time) LatchStats {
	stats, busiest := l.stats, time.Duration(0)
	for _, row := range l.rows { // order: a maximum does not depend on it
		busiest = max(busiest, row.busy-max(row.freeAt.Sub(now), 0))
	}
	if now > l.since {
		stats.Busiest = float64(busiest) / float64(now.Sub(l.since))
	}
	return stats
}

// ResetStats restarts the statistics.
func (l *Latches) ResetStats(now event.Time) {
	l.since, l.stats = now, LatchStats{}
	for k, row := range l.rows { // order: each row is updated independently
		l.rows[k] = latch{freeAt: row.freeAt, busy: max(row.freeAt.Sub(now), 0), added: now}
	}
}
