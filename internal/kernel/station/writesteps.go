package station

import (
	"time"

	"interleave/internal/kernel/event"
)

// writeSteps takes each write to a disk through its syncs and its CPU time. With two syncs, the steps are:
//
//	CPU ─► sync ─► CPU ─► sync ─► CPU ─► handler
//
// The writes of a log stay in order, because the CPUs serve jobs in order of arrival, a step takes the same CPU time
// for every write, and the disk ends a log's syncs in order.
type writeSteps struct {
	d                *Disk
	submit           func(time.Duration) event.Time // see Disk.UseCPU
	hServed, hSynced event.HandlerID
	writes           inFlight[steppedWrite]
}

type steppedWrite struct {
	write
	log    int
	synced int           // the number of its syncs that have ended
	share  time.Duration // of those syncs
}

func newWriteSteps(d *Disk) *writeSteps {
	s := &writeSteps{d: d, submit: func(work time.Duration) event.Time { return d.loop.Now().Add(work) }}
	s.hServed = d.loop.HandleKind("station.write-served", event.KindLogSync, s.served)
	s.hSynced = d.loop.HandleKind("station.write-synced", event.KindLogSync, s.synced)
	return s
}

func (s *writeSteps) begin(log int, w write) {
	s.serve(s.writes.add(steppedWrite{write: w, log: log}))
}

// serve queues the next part of a write's CPU time.
func (s *writeSteps) serve(id uint64) {
	cfg := &s.d.cfg
	if cfg.CPU == 0 {
		s.served(id)
		return
	}
	work := time.Duration(part(int64(cfg.CPU), s.writes.at(id).synced, cfg.syncs()+1))
	s.d.loop.At(s.submit(work), s.hServed, id)
}

// served starts a write's next sync, or completes the write.
func (s *writeSteps) served(id uint64) {
	d, w := s.d, s.writes.at(id)
	switch {
	case w == nil: // lost in a crash
	case w.synced < d.cfg.syncs():
		d.requestSync(w.log, write{part(w.bytes, w.synced, d.cfg.syncs()), s.hSynced, id})
	default:
		done := s.writes.remove(id)
		d.lastShare = done.share
		d.loop.Call(done.h, done.arg)
	}
}

func (s *writeSteps) synced(id uint64) {
	w := s.writes.at(id)
	w.synced++
	w.share += s.d.lastShare
	s.serve(id)
}

// part returns the i-th of n equal parts of total. The first also gets the remainder.
func part(total int64, i, n int) int64 {
	each := total / int64(n)
	if i == 0 {
		return each + total%int64(n)
	}
	return each
}
