package station

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// parallelSyncs gives each write to a disk a sync of its own (DiskConfig.Parallel). The writes still share the disk's
// bandwidth, so their bytes are transferred in turn. A sync does not end before an earlier one of the same log, because
// a log is durable only up to its first gap.
type parallelSyncs struct {
	d       *Disk
	hSynced event.HandlerID
	writes  inFlight[write]

	transferredAt event.Time   // when the bytes of all writes will have been transferred
	syncedAt      []event.Time // by log: when its latest sync ends
}

func newParallelSyncs(d *Disk) *parallelSyncs {
	p := &parallelSyncs{d: d}
	p.hSynced = d.loop.HandleKind("station.parallel-sync", event.KindLogSync, p.synced)
	return p
}

func (p *parallelSyncs) begin(log int, w write) {
	d, now := p.d, p.d.loop.Now()
	if !d.busy {
		d.busy = true
		d.busyFrom = now
		d.began, d.length = now, 0
	}
	p.transferredAt = max(p.transferredAt, now).Add(d.slowed(event.TransferTime(w.bytes, d.cfg.BytesPerSecond)))
	end := freelist.At(&p.syncedAt, log)
	*end = max(*end, p.transferredAt.Add(d.slowed(d.cfg.Sync.At(rng.Hash(d.cfg.Key, d.number)))))
	d.number++
	d.length = max(d.length, end.Sub(d.began))
	d.loop.At(*end, p.hSynced, p.writes.add(w))
}

func (p *parallelSyncs) synced(id uint64) {
	if p.writes.at(id) == nil {
		return
	}
	d, w := p.d, p.writes.remove(id)
	// A write is charged the busy time since the previous sync ended, so that time with several syncs counts once.
	d.lastShare = d.loop.Now().Sub(d.busyFrom)
	d.count([]write{w})
	d.busyFrom = d.loop.Now()
	d.busy = p.writes.len() > 0
	d.loop.Call(w.h, w.arg)
}

func (p *parallelSyncs) crash() {
	p.writes.drop()
	p.transferredAt = 0
	clear(p.syncedAt)
}
