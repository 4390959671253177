package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/wire"
)

// driven implements the execution interface for a commit protocol that has its own commit.Driver. The driver runs at
// the client and takes the place of the coordinator. The operations before the commit are unchanged, unless the
// driver is a commit.Interceptor; see the intercepted type.
type driven struct {
	execution
	s      *session
	driver *drivenCommit
	locker commit.Locker // the driver, if it implements commit.Locker and writes are buffered; otherwise nil
}

// newDriven wraps the execution inner so that attempts commit through the given driver. The argument buffer is nil
// unless writes are buffered.
func newDriven(s *session, inner execution, driver commit.Driver, buffer *writeBuffer) *driven {
	d := &driven{execution: inner, s: s, driver: newDrivenCommit(s, driver, buffer)}
	if buffer != nil {
		d.locker, _ = driver.(commit.Locker)
	}
	s.driver = d.driver
	s.hooks.prepend(d)
	return d
}

func (d *driven) reset() {
	d.driver.reset()
	d.execution.reset()
}

// commit runs the commit.Driver for every commit that needs a round trip, even a read-only commit. If the commit
// protocol has a driver, the nodes accept commit requests only from that driver.
func (d *driven) commit() {
	s, buffer := d.s, d.driver.buffer
	path := s.commit.choosePath()
	switch {
	case s.readsStale():
	case d.locker != nil && d.locker.HasLocks(): // the driver must release its locks
		path = commitpath.Coordinated
	case len(s.branches.list) == 0 && buffer != nil && buffer.usedCache:
		// All reads were served by a commit.Cache, so the attempt has no branches. The driver must still validate
		// those reads.
		path = commitpath.OneRound
	}
	s.commit.start(path, d.driver, d.driver)
}

func (d *driven) beforeSend(*wire.Message) {}

// afterReceive starts a search for new leaders after a commit has failed with a leader change or a timeout. This
// applies to a commit that the commit.Driver has left to a coordinator; see commit.Round.Submit. For each
// participant that has never replied, afterReceive marks the cached leader as suspect. The client would not
// otherwise notice that this leader is gone, because a message that the driver sends with Send expects no reply.
func (d *driven) afterReceive(m *wire.Message) {
	s := d.s
	failed := m.Kind == wire.MsgOutcome && m.Outcome == txnproto.Aborted && (m.Reason == txnproto.LeaderChange || m.Reason == txnproto.RPCTimeout)
	if !failed || s.detector == nil {
		return
	}
	for _, b := range s.branches.list[1:] {
		if b.Slot < 0 {
			s.detector.leaders.suspect(b.Shard)
		}
	}
}
