package node

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/kernel/rng"
)

// disk adds the delay of --fsync to the log writes of a node's replicas. They share it, with group commit: the writes
// that arrive during one sync are made together by the next. Without a delay, they go straight to the real disk.
type disk struct {
	server *server
	random *rng.Stream
	queue  *machine.Queue[*logWrite]
	writes machine.Meter // the real part of each sync
}

type logWrite struct {
	store  func() error
	err    error
	synced chan struct{}
}

func newDisk(s *server) *disk {
	d := &disk{server: s, random: s.plan.Seed.Stream("measured/disk/" + nodeName(s.id))}
	d.queue = machine.NewQueue(s.ctx, d.sync)
	return d
}

// write calls store, which writes to the real disk, and returns after the delay.
func (d *disk) write(store func() error) error {
	if d.server.plan.Fsync.IsZero() {
		defer d.writes.Since(time.Now())
		return store()
	}
	w := &logWrite{store: store, synced: make(chan struct{})}
	d.queue.Put(w)
	select {
	case <-w.synced:
		return w.err
	case <-d.server.ctx.Done():
		return context.Cause(d.server.ctx)
	}
}

func (d *disk) sync(group []*logWrite) {
	began := time.Now()
	var storing sync.WaitGroup
	for _, w := range group {
		storing.Go(func() { w.err = w.store() })
	}
	storing.Wait()
	d.writes.Since(began)
	d.server.network.Sleep(d.server.plan.Fsync.Draw(d.random))
	for _, w := range group {
		close(w.synced)
	}
}

// logOnDisk is a log whose writes go through the node's disk. The raft.LogCache above it writes only with StoreLogs.
type logOnDisk struct {
	raft.LogStore
	disk *disk
}

func (l logOnDisk) StoreLogs(entries []*raft.Log) error {
	err := l.disk.write(func() error { return l.LogStore.StoreLogs(entries) })
	if err != nil { // Raft would only step down, or retry forever.
		l.disk.server.fail(fmt.Errorf("cannot write its log: %w", err))
	}
	return err
}
