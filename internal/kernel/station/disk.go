package station

import (
	"fmt"
	"math/bits"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// DiskConfig describes a log disk.
type DiskConfig struct {
	// Sync is the duration of one sync, excluding the time to transfer its bytes.
	Sync rng.Dist
	// BytesPerSecond is the disk's bandwidth, which determines the transfer time; 0 means unlimited.
	BytesPerSecond int64
	// Key seeds the sync times: the disk's sync number n takes Sync.At(rng.Hash(Key, n)), whichever writes
	// it covers.
	Key uint64
	// Parallel says that each write's sync starts at once, instead of after the one in progress.
	Parallel bool
	// Syncs is the number of consecutive syncs that a write needs, each with an equal part of its bytes; 0 means 1.
	Syncs int
	// CPU is the CPU time of a write. It is spent in equal parts before, between and after the syncs; see Disk.UseCPU.
	CPU time.Duration
}

func (c *DiskConfig) syncs() int { return max(c.Syncs, 1) }

// WriteTime returns the mean time of an empty write on an idle machine. The time of the syncs is capped at
// rng.LongestParam, so that multiples of the result cannot overflow for a heavy tail.
func (c DiskConfig) WriteTime() time.Duration {
	syncs := time.Duration(c.syncs())
	return syncs*min(c.Sync.Mean(), rng.LongestParam/syncs) + c.CPU
}

// Validate returns an error if a field of c is invalid.
func (c DiskConfig) Validate() error {
	if c.BytesPerSecond < 0 {
		return fmt.Errorf("bytes-per-second: %d: want 0 (no limit) or more", c.BytesPerSecond)
	}
	if c.Syncs < 0 {
		return fmt.Errorf("syncs: %d: want 0 or more", c.Syncs)
	}
	if c.CPU < 0 {
		return fmt.Errorf("cpu: %v: want 0s or more", c.CPU)
	}
	return nil
}

// Disk is a log disk with group commit. A write completes at the end of the first sync that begins at or
// after it. Writes that arrive during a sync wait, and the next sync, which begins immediately afterwards,
// covers all of them. DiskConfig can instead give each write its own sync, or several.
type Disk struct {
	loop *event.Loop
	cfg  DiskConfig
	slow float64
	sync event.HandlerID

	steps    *writeSteps    // nil if a write is one sync and nothing else
	parallel *parallelSyncs // nil unless syncs overlap; began and length then span all since the disk was idle

	// waiting holds the writes for the next sync, syncing those of the sync in progress, and completed those
	// whose handlers are being called.
	waiting, syncing, completed []write
	busy                        bool
	timer                       event.Timer // the end of the sync in progress
	began                       event.Time
	length                      time.Duration // of the sync in progress
	number                      uint64        // number of syncs begun
	epoch                       uint64        // number of crashes; synced stops calling handlers if it changes
	lastShare                   time.Duration

	stats     DiskStats // Busy covers only finished syncs, and Queued only the time up to queuedTil
	from      event.Time
	busyFrom  event.Time // start of the sync in progress, or of the window if that is later
	queuedTil event.Time
}

type write struct {
	bytes int64
	h     event.HandlerID
	arg   uint64
}

// BatchBuckets is the length of DiskStats.Batches.
const BatchBuckets = 20

// DiskStats holds the statistics of a Disk for one window.
type DiskStats struct {
	Window   time.Duration
	Syncs    uint64        // number of finished syncs
	Writes   uint64        // number of writes in those syncs
	Bytes    int64         // number of bytes in those syncs
	Busy     time.Duration // time during which a sync was in progress
	Queued   time.Duration // integral of the number of writes waiting for a sync to begin
	MaxQueue int
	MaxBatch int
	// Batches is a histogram of the finished syncs by their number of writes. Batches[i] counts those with
	// 2^i to 2^(i+1)-1 writes, and the last bucket also counts all larger ones.
	Batches [BatchBuckets]uint64
}

// Utilization returns the share of the window in which a sync was in progress.
func (s DiskStats) Utilization() float64 { return ratio(s.Busy, s.Window) }

// MeanQueue returns the mean number of writes waiting for a sync to begin.
func (s DiskStats) MeanQueue() float64 { return ratio(s.Queued, s.Window) }

// NewDisk returns an idle disk. It panics when cfg is not valid.
func NewDisk(loop *event.Loop, cfg DiskConfig) *Disk {
	if err := cfg.Validate(); err != nil {
		panic("station: disk: " + err.Error())
	}
	now := loop.Now()
	d := &Disk{loop: loop, cfg: cfg, slow: 1, from: now, queuedTil: now}
	d.sync = loop.HandleKind("station.disk-sync", event.KindLogSync, d.synced)
	if cfg.Syncs > 1 || cfg.CPU > 0 {
		d.steps = newWriteSteps(d)
	}
	if cfg.Parallel {
		d.parallel = newParallelSyncs(d)
	}
	return d
}

// UseCPU makes writes queue for their CPU time, which is otherwise only a delay. The function submit must serve jobs
// in order of arrival, and return when the job is done.
func (d *Disk) UseCPU(submit func(work time.Duration) (done event.Time)) {
	if d.steps != nil {
		d.steps.submit = submit
	}
}

// Write appends n bytes to the log now and calls h(arg) when they are synced.
// Handlers run in order of Write. It panics if n is negative.
func (d *Disk) Write(n int, h event.HandlerID, arg uint64) { d.WriteLog(0, n, h, arg) }

// WriteLog is Write for one of several logs on the disk, which are numbered from 0. On a parallel disk, only the
// handlers of the same log run in order.
func (d *Disk) WriteLog(log, n int, h event.HandlerID, arg uint64) {
	if n < 0 {
		panic(fmt.Sprintf("station: write of %d bytes at %v, want at least 0", n, d.loop.Now()))
	}
	if d.steps != nil {
		d.steps.begin(log, write{int64(n), h, arg})
		return
	}
	d.requestSync(log, write{int64(n), h, arg})
}

// requestSync calls the handler of w after one sync.
func (d *Disk) requestSync(log int, w write) {
	if d.parallel != nil {
		d.parallel.begin(log, w)
		return
	}
	d.accrue()
	d.waiting = append(d.waiting, w)
	if !d.busy {
		d.begin()
		return
	}
	d.stats.MaxQueue = max(d.stats.MaxQueue, len(d.waiting))
}

// begin starts a sync of all waiting writes.
//
// REQUIRES: a write is waiting, and no sync is in progress.
func (d *Disk) begin() {
	d.accrue()
	d.waiting, d.syncing = d.syncing[:0], d.waiting
	var n int64
	for i := range d.syncing {
		n += d.syncing[i].bytes
	}
	length := d.slowed(d.cfg.Sync.At(rng.Hash(d.cfg.Key, d.number)) + event.TransferTime(n, d.cfg.BytesPerSecond))
	if length < 0 {
		panic(fmt.Sprintf("station: sync %d takes %v at %v", d.number, length, d.loop.Now()))
	}
	d.number++
	d.busy = true
	d.began = d.loop.Now()
	d.busyFrom = d.began
	d.length = length
	d.timer = d.loop.Schedule(d.began.Add(length), d.sync, 0)
}

// slowed applies the factor of SlowBy.
func (d *Disk) slowed(t time.Duration) time.Duration {
	if d.slow == 1 {
		return t
	}
	return time.Duration(float64(t) * d.slow)
}

// synced ends the sync in progress, begins the next one, and calls the handlers of the completed writes.
func (d *Disk) synced(uint64) {
	d.count(d.syncing)
	d.busy = false
	d.completed, d.syncing = d.syncing, d.completed[:0]
	length := d.length
	// The next sync begins before the handlers run, so it does not cover the writes that they make.
	if len(d.waiting) > 0 {
		d.begin()
	}
	epoch := d.epoch
	each, rest := length/time.Duration(len(d.completed)), int(length)%len(d.completed)
	for i, w := range d.completed {
		if d.epoch != epoch {
			return
		}
		d.lastShare = each
		if i < rest {
			d.lastShare++
		}
		d.loop.Call(w.h, w.arg)
	}
}

// count adds the sync that has just ended to the statistics.
func (d *Disk) count(covered []write) {
	s, n := &d.stats, len(covered)
	s.Syncs++
	s.Writes += uint64(n)
	for i := range covered {
		s.Bytes += covered[i].bytes
	}
	s.Busy += d.loop.Now().Sub(d.busyFrom)
	s.MaxBatch = max(s.MaxBatch, n)
	s.Batches[min(bits.Len(uint(n))-1, BatchBuckets-1)]++
}

// accrue brings the integral of the queue's length up to now.
func (d *Disk) accrue() {
	now := d.loop.Now()
	d.stats.Queued += now.Sub(d.queuedTil) * time.Duration(len(d.waiting))
	d.queuedTil = now
}

// LastShare returns the disk time that is charged to the write whose handler is running. That is the
// duration of its sync, divided evenly among the sync's writes. The shares add up exactly to that
// duration. A write with several syncs has a share of each, and syncs that overlap divide the busy time.
func (d *Disk) LastShare() time.Duration { return d.lastShare }

// SlowBy makes the syncs that begin from now on take factor times as long; 1 is
// the ordinary speed. It panics unless factor is above 0 and at most a million.
func (d *Disk) SlowBy(factor float64) {
	if !(factor > 0 && factor <= 1e6) {
		panic(fmt.Sprintf("station: disk slowed by %v, want above 0 and at most 1e6", factor))
	}
	d.slow = factor
}

// Config returns the disk's configuration.
func (d *Disk) Config() DiskConfig { return d.cfg }

// NextSync returns the number of the sync that would cover a write made now.
func (d *Disk) NextSync() uint64 { return d.number }

// QueueLen returns how many writes wait for a sync to begin.
func (d *Disk) QueueLen() int { return len(d.waiting) }

// Backlog returns the remaining time of the sync in progress, or 0 if there is none.
func (d *Disk) Backlog() time.Duration {
	if !d.busy {
		return 0
	}
	return d.began.Add(d.length).Sub(d.loop.Now())
}

// Crash drops all writes that are not yet synced, and their handlers are never called. Afterwards the disk
// is idle and accepts new writes. If Crash is called from a write's handler, the remaining handlers of
// that sync are not called either, although their writes are durable.
func (d *Disk) Crash() {
	d.accrue()
	if d.busy {
		d.stats.Busy += d.loop.Now().Sub(d.busyFrom)
		d.loop.Cancel(d.timer)
		d.busy = false
	}
	d.waiting, d.syncing = d.waiting[:0], d.syncing[:0]
	d.epoch++
	if d.steps != nil {
		d.steps.writes.drop()
	}
	if d.parallel != nil {
		d.parallel.crash()
	}
}

// ResetStats starts a new window now.
func (d *Disk) ResetStats() {
	now := d.loop.Now()
	d.stats = DiskStats{MaxQueue: len(d.waiting)}
	d.from, d.busyFrom, d.queuedTil = now, now, now
}

// Stats returns the statistics of the window that ends now.
func (d *Disk) Stats() DiskStats {
	d.accrue()
	s := d.stats
	s.Window = d.loop.Now().Sub(d.from)
	if d.busy {
		s.Busy += d.loop.Now().Sub(d.busyFrom)
	}
	return s
}
