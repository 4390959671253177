package replica

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/internal/builtin/deterministic/stages"
)

// Batcher collects entries for an interval that begins with the first of them.
type Batcher struct {
	s        *Shard
	name     string
	interval time.Duration
	flush    func(Batch)

	open   Batch
	ends   event.Time
	queued []queuedEntry // those that will not be ready before the open batch ends, oldest first
}

// queuedEntry is an entry that can join a batch once it is ready.
type queuedEntry struct {
	Entry
	ready event.Time
}

// NewBatcher returns a batcher that passes each batch to flush. name is as in After.
func (s *Shard) NewBatcher(name string, interval time.Duration, flush func(Batch)) *Batcher {
	return &Batcher{s: s, name: name, interval: interval, flush: flush}
}

// Add adds an entry to the current batch.
func (b *Batcher) Add(e Entry) { b.addAt(e, b.s.Host.Now()) }

// addAt adds an entry to the batch that is open when the entry is ready, which may be in the future.
func (b *Batcher) addAt(e Entry, ready event.Time) {
	if q := (queuedEntry{e, ready}); len(b.queued) > 0 || !b.join(q) {
		b.queued = append(b.queued, q)
	}
}

// join adds an entry to the open batch, or begins a batch with it. It reports false if the open batch ends too early.
func (b *Batcher) join(q queuedEntry) bool {
	now := b.s.Host.Now()
	switch {
	case b.open == nil:
		begins := max(now, q.ready)
		b.ends = begins.Add(b.interval)
		if b.s.design.SingleLog {
			b.ends = b.ends.Add(-(time.Duration(begins) % b.interval))
		}
		b.s.After(b.ends.Sub(now), b.name, b.close)
	case q.ready > max(now, b.ends):
		return false
	}
	q.Waits[wire.PartLockWait] += max(0, b.ends.Sub(q.ready)) // as for calvin's epochs; a paused node closes its batch late
	b.open = append(b.open, q.Entry)
	return true
}

func (b *Batcher) close() {
	batch := b.open
	b.open = nil
	for len(b.queued) > 0 && b.join(b.queued[0]) {
		b.queued = b.queued[1:]
	}
	b.flush(batch)
}

// homeLog is a shard's part in the log of its region. Every shard makes batches, and the region's first shard puts
// them in order by logging them.
type homeLog struct {
	s       *Shard
	batcher *Batcher
	appends []pendingAppend // oldest first
	scratch txnproto.Batch
}

type pendingAppend struct {
	batch Batch
	since event.Time
	done  func(Batch)
}

// unlogged is a batch on its way to the log.
type unlogged Batch

func (u unlogged) Bytes() int { return Batch(u).Bytes() }
func (unlogged) Name() string { return "batch" }

// logged is the share of a logged batch that concerns one partition.
type logged struct {
	Batch
	home commit.Region
}

func (*logged) Name() string { return "logged batch" }

// AddToBatch sends an entry on its way to the log of this shard's region. The entries of one shard keep their order.
func (l *homeLog) AddToBatch(e Entry) {
	ready := l.s.Host.Now()
	if turn := stages.Sequencer.Process(l.s.Host, 0); turn.Work > 0 {
		e.Waits[wire.PartCPUService] += turn.Work
		e.Waits[wire.PartCPUQueue] += turn.Done.Sub(ready) - turn.Work
		ready = turn.Done
	}
	l.batcher.addAt(e, ready)
}

func (l *homeLog) sendToLeader(b Batch) { l.s.Post(l.s.Leader(l.s.Region), unlogged(b)) }

// Log writes a batch to this shard's log, and passes it to done once it is durable.
func (l *homeLog) Log(b Batch, done func(Batch)) {
	l.scratch.Reset()
	for i := range b {
		l.scratch.Add(txnproto.BatchTxn{ID: b[i].Tx.ID}, b[i].claims)
	}
	l.appends = append(l.appends, pendingAppend{b, l.s.Host.Now(), done})
	l.s.Host.Append(&l.scratch)
}

// Appended implements commit.Replica.
func (l *homeLog) Appended(synced event.Time) {
	a := l.appends[0]
	l.appends = slices.Delete(l.appends, 0, 1)
	synced = max(synced, a.since)
	for i := range a.batch {
		a.batch[i].Waits[wire.PartDisk] += synced.Sub(a.since)
		a.batch[i].Waits[wire.PartReplication] += l.s.Host.Now().Sub(synced)
	}
	a.done(a.batch)
}

// distribute sends every region's partitions their shares of a batch, without waiting for any acknowledgement.
func (l *homeLog) distribute(b Batch) {
	s := l.s
	shares := make([]logged, s.Geography.Partitions)
	for i := range b {
		for _, p := range b[i].parts {
			if slices.Contains(p.homes, s.Region) {
				shares[p.partition] = logged{append(shares[p.partition].Batch, b[i]), s.Region}
			}
		}
	}
	for partition := range shares {
		for r := commit.Region(0); int(r) < s.Geography.Regions && shares[partition].Batch != nil; r++ {
			s.Post(s.Geography.Shard(r, partition), &shares[partition])
		}
	}
}
