package replication

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/station"
)

// followerDisk passes a replica's writes to its node's disk, in order and at most maxBatch
// entries to a sync. A follower in hashicorp/raft syncs one AppendEntries of at most that many
// entries before it reads the next, and the leader fills the next with what has accumulated.
type followerDisk struct {
	disk     *station.Disk
	log      int // on that disk, which is the shard's number
	maxBatch int
	// hResume(arg) must call resume.
	hResume event.HandlerID
	arg     uint64

	held []followerWrite // oldest first
	sync uint64          // the disk's sync that was written to last
	used int             // entries in that sync
}

// followerWrite calls h(arg) when it is synced. The handler must call resume.
type followerWrite struct {
	entries, bytes int
	h              event.HandlerID
	arg            uint64
}

func (d *followerDisk) write(w followerWrite) {
	if d.resume(); len(d.held) > 0 || !d.submit(&w) {
		d.held = append(d.held, w)
	}
}

// resume fills the disk's next sync.
func (d *followerDisk) resume() {
	n := 0
	for n < len(d.held) && d.submit(&d.held[n]) {
		n++
	}
	if n > 0 {
		d.held = dropFront(d.held, n)
	}
}

// submit passes as much of w to the disk as its next sync has room for, and reports whether that is all.
func (d *followerDisk) submit(w *followerWrite) bool {
	for {
		if next := d.disk.NextSync(); next != d.sync {
			d.sync, d.used = next, 0
		}
		room := d.maxBatch - d.used
		if w.entries <= room {
			d.used += w.entries
			d.disk.WriteLog(d.log, w.bytes, w.h, w.arg)
			return true
		}
		if room == 0 {
			return false
		}
		part := w.bytes / w.entries * room
		w.entries, w.bytes, d.used = w.entries-room, w.bytes-part, d.maxBatch
		d.disk.WriteLog(d.log, part, d.hResume, d.arg)
	}
}

// dropFront removes the first n elements of a queue. A short queue keeps its memory, and a long
// one, such as a slow follower's, is not copied.
func dropFront[T any](queue []T, n int) []T {
	if len(queue)-n <= defaultBatch {
		return slices.Delete(queue, 0, n)
	}
	clear(queue[:n])
	return queue[n:]
}
