package host

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// A leader's part in follower reads; see nodes/followerreads.go. It rests on one invariant: a
// branch's commit timestamp is above commitFloor at the time when it was asked to prepare.

// timestampAssigner is a controller that takes commit timestamps from a clock by itself.
type timestampAssigner interface {
	CommitFloor(atLeast txnproto.Timestamp) txnproto.Timestamp
}

// commitFloor returns a timestamp below that of every commit that prepares here from now on.
// REQUIRES: without clocks, atLeast has been drawn.
func (h *Host) commitFloor(atLeast txnproto.Timestamp) txnproto.Timestamp {
	if own, ok := txnproto.As[timestampAssigner](h.ctl); ok {
		return own.CommitFloor(atLeast)
	}
	if h.c.cfg.ClockCommit {
		h.clock.observe(atLeast)
		return h.clock.maxSeen
	}
	return h.c.clients.NewestTS()
}

// mayCommitAt reports whether b has writes that may yet get a timestamp of at most ts.
func (b *branch) mayCommitAt(ts txnproto.Timestamp) bool {
	return b.committing() && len(b.tx.Puts) > 0 && b.extras().floor < ts
}

// CloseTimestamp logs that no later entry installs a version at or below a timestamp. That is the
// current one, unless a prepared transaction holds it back, as it does Spanner's safe time.
func (l *Leader) CloseTimestamp() {
	h := &l.host
	e := h.c.newEntry(shardlog.EntryClose)
	if e.CommitTS = h.c.clients.NewestTS(); h.c.commit.setting.Timestamps == commit.Clocks {
		e.CommitTS = h.c.clients.NodeStamp(h.node.ID, 0)
	}
	h.commitFloor(max(e.CommitTS, h.machine.Closed())) // an earlier leader's clock may have been ahead
	for _, b := range h.branches.slots {
		if b.mayCommitAt(e.CommitTS) {
			e.CommitTS = b.extras().floor
		}
	}
	l.pendingCloses++
	h.proposer.propose(e)
}

// PendingCloses returns the number of closed timestamps that this leader has proposed and not yet applied.
func (l *Leader) PendingCloses() int { return l.pendingCloses }

// ServeSnapshotRead answers m, and reports true. If a prepared transaction may belong in its
// snapshot and has written its keys, m is instead delivered again when that has ended.
func (l *Leader) ServeSnapshotRead(m *wire.Message) bool {
	h, snapshot := &l.host, txnproto.Timestamp(m.Op.Snapshot)
	h.commitFloor(snapshot)
	if snapshot > h.machine.Closed() {
		for _, b := range h.branches.slots {
			if b.mayCommitAt(snapshot) && b.wroteInto(m) {
				b.deferOp(m, h.Now())
				return false
			}
		}
	}
	h.router.toClientAt(h.c.ReadSnapshot(h.node, h.machine.Store, m), m)
	return true
}

// wroteInto reports whether b has written a key that m reads.
func (b *branch) wroteInto(m *wire.Message) bool {
	ops := m.Ops
	if !m.Several {
		ops = []txnproto.Op{m.Op}
	}
	for i := range ops {
		read := spanOf(&ops[i])
		for _, p := range b.tx.Puts {
			if read.lo <= p.Key && p.Key < read.hi {
				return true
			}
		}
	}
	return false
}

// ReadSnapshot turns m into its reply, with rows from store, and returns when that leaves the node.
func (c *Shared) ReadSnapshot(node *hardware.Server, store *storage.Store, m *wire.Message) event.Time {
	for more := true; more; more = m.Op.Limit != 0 && storage.ContinueScan(&m.Op, m.Result.Rows) || m.Several && m.Turn() {
		switch op := &m.Op; op.Kind {
		case txnproto.Read:
			m.Result.Row = store.At(op.Key, op.Snapshot)
		case txnproto.Scan:
			if op.Limit != 0 {
				storage.LimitScan(store, &m.Op, m.Result.Rows)
			}
			m.Result.Rows, _ = storage.ScanOp(store, op, m.Result.Rows) // only SQL omits rows, and it reads at leaders
			storage.PassDead(store, op)
		case txnproto.Begin, txnproto.RollbackTo:
		default:
			panic(fmt.Sprintf("nodes: at %v: %v was declared read-only, but asks to %v key %d", c.loop.Now(), m.Tx.ID, op.Kind, op.Key))
		}
	}
	node.Work.UsefulCPU += m.Bill()
	steps, rows := storage.TakeWork(store)
	node.Work.ScanCPU += time.Duration(rows) * c.cfg.CPURow
	if d := time.Duration(steps)*c.cfg.CPUStep + time.Duration(rows)*c.cfg.CPURow; d > 0 {
		node.Work.UsefulCPU += d
		node.SubmitControllerCPU(d)
		node.ExtendSendDelay(d)
	}
	m.Kind = wire.MsgReply
	return node.BookSendDelay(&m.Parts, c.loop.Now())
}
