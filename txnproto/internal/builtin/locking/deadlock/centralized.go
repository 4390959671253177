package deadlock

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Centralized is centralized deadlock detection (Gray 1978). Every shard reports its waits, and
// their ends, to a detector on shard 0. The detector searches from each reported waiter, so it
// finds a cycle when the report of its last edge arrives.
//
// Gray's sites send their whole graphs periodically. Here each wait is sent when it is checked, as in
// TiDB. Messages and searches cost network and CPU time.
type Centralized struct {
	locks    *lockmgr.Manager
	link     *Link
	reported []bool // by slot: the detector has been sent the current wait
}

// NewCentralized connects a lock manager to the detector, which chooses victims by the given policy.
func NewCentralized(locks *lockmgr.Manager, victim VictimPolicy) *Centralized {
	abort := func(m *txnproto.PeerMessage) { abortVictim(locks, m) }
	return &Centralized{locks: locks, link: NewLink(locks.Host, victim, abort)}
}

// OnWait implements Global. It does nothing: a wait is reported to the detector by Search, after the
// local deadlock check.
func (c *Centralized) OnWait(*lockmgr.Txn) {}

// Search reports t's blockers to the detector, replacing an earlier report.
func (c *Centralized) Search(t *lockmgr.Txn) { c.report(t, 0) }

func (c *Centralized) report(t *lockmgr.Txn, flags WaitFlags) {
	*txnproto.BySlot(&c.reported, t.Tx) = true
	r := t.Wait.Request
	c.link.SendWait(Wait{
		Waiter: CandidateOf(t), Slot: t.Tx.Slot, Epoch: t.Wait.Epoch,
		Blockers: c.locks.WaitsFor.BlockerIDs(r), Key: r.Entry.Key, Flags: flags | flagsOf(r),
	})
}

// Refresh reports t's blockers again, if its wait has been reported.
func (c *Centralized) Refresh(t *lockmgr.Txn) {
	if c.IsReported(t) {
		c.report(t, refreshed)
	}
}

// OnWaitEnd removes t's wait from the detector's graph.
func (c *Centralized) OnWaitEnd(t *lockmgr.Txn) {
	if c.IsReported(t) {
		c.reported[t.Slot] = false
		c.link.SendWaitEnd(t.ID, t.Wait.Epoch)
	}
}

// IsReported reports whether the detector has been sent t's current wait.
func (c *Centralized) IsReported(t *lockmgr.Txn) bool {
	return int(t.Slot) < len(c.reported) && c.reported[t.Slot]
}

// Receive implements txnproto.Messenger.
func (c *Centralized) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.link.Receive(from, m)
}

// PeerReset implements txnproto.Messenger. If the detector was lost, all waits are reported again.
func (c *Centralized) PeerReset(s txnproto.ShardID) {
	c.link.PeerReset(s)
	if s != DetectorShard {
		return
	}
	for _, t := range c.locks.Table.Txns {
		if t.Waiting() {
			c.Refresh(t)
		}
	}
}

func flagsOf(r *lockmgr.Request) WaitFlags {
	var f WaitFlags
	if r.Want.Gap == lockmgr.None {
		f |= rowOnly
	}
	switch {
	case r.Upgrade || r.SkipsQueue():
		f |= holdersOnly
	case r.Want.Row == lockmgr.X && r.Entry.InOrderOfEpochs():
		f |= blockedByAll
	}
	return f
}
