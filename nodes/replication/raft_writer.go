package replication

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/station"
)

// logWriter passes the writes of a replica's store to the simulated log disk, and holds back the
// messages that depend on them until they are synced. Writes are numbered from 1 after each restart,
// and complete in order.
type logWriter struct {
	store *raftStore
	fail  func(error) // receives the errors of the data file
	disk  followerDisk

	started   uint64 // writes given to the disk
	synced    uint64 // writes completed
	writeOps  []int  // for each outstanding write, the number of store operations that it makes durable
	queuedOps int    // the sum of writeOps
	held      []heldPacket
}

// heldPacket is a request or a response that waits for a disk write.
type heldPacket struct {
	packet
	write uint64
}

// attach connects the writer to a log on a disk. Every handler is called with arg, and hResume must call resume.
func (w *logWriter) attach(disk *station.Disk, log, maxBatch int, hResume event.HandlerID, arg uint64) {
	w.disk.log, w.disk.maxBatch = log, maxBatch
	w.disk.disk, w.disk.hResume, w.disk.arg = disk, hResume, arg
}

// reset discards the outstanding writes and the held messages after a crash.
func (w *logWriter) reset() { *w = logWriter{store: w.store, fail: w.fail} }

// resume continues a write that was too large for one sync.
func (w *logWriter) resume() { w.disk.resume() }

// flush starts a write if the store has changes that need a sync. The handler must call completeOldest.
func (w *logWriter) flush(h event.HandlerID) {
	if entries, bytes, ops, dirty := w.store.takePending(); dirty {
		w.start(entries, bytes, ops-w.queuedOps, h)
	}
}

// writeBatch is like flush, but always starts a write, so that the handler is always called.
func (w *logWriter) writeBatch(h event.HandlerID) {
	entries, bytes, ops, _ := w.store.takePending()
	w.start(entries, bytes, ops-w.queuedOps, h)
}

// writeChunk starts the write of a chunk of a leader's snapshot.
func (w *logWriter) writeChunk(bytes int, h event.HandlerID) {
	w.start((bytes+snapshotEntryBytes-1)/snapshotEntryBytes, bytes, 0, h)
}

// start starts a write that makes the store's next ops operations durable.
func (w *logWriter) start(entries, bytes, ops int, h event.HandlerID) {
	w.writeOps, w.queuedOps = append(w.writeOps, ops), w.queuedOps+ops
	w.started++
	w.disk.write(followerWrite{entries, bytes, h, w.disk.arg})
}

// completeOldest records that the disk has synced the oldest outstanding write.
func (w *logWriter) completeOldest() {
	ops := w.writeOps[0]
	w.writeOps = dropFront(w.writeOps, 1)
	w.synced, w.queuedOps = w.synced+1, w.queuedOps-ops
	w.disk.resume()
	w.fail(w.store.sync(ops))
}

// syncAll makes the whole store durable immediately. Outstanding writes still take their time.
func (w *logWriter) syncAll() {
	_, _, ops, _ := w.store.takePending()
	w.fail(w.store.sync(ops))
	clear(w.writeOps)
	w.queuedOps = 0
}

func (w *logWriter) allSynced() bool { return w.synced == w.started }

// hold keeps p until all writes that have been started are synced.
func (w *logWriter) hold(p *packet) { w.held = append(w.held, heldPacket{*p, w.started}) }

// holding reports whether any message is waiting for the disk.
func (w *logWriter) holding() bool { return len(w.held) > 0 }

// hasReleasable reports whether the oldest held message may be sent.
func (w *logWriter) hasReleasable() bool { return w.holding() && w.held[0].write <= w.synced }

// release removes and returns the oldest held message.
func (w *logWriter) release() packet {
	p := w.held[0].packet
	w.held = dropFront(w.held, 1)
	return p
}
