package client

import (
	"interleave/internal/engine/commitpath"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// driven is the execution that commits through the commit protocol's own commit.Driver. The driver runs at the
// client and takes the place of the coordinator. The operations before the commit are unchanged, unless the driver
// is a commit.Interceptor; see the intercepted type.
type driven struct {
	execution
	s      *session
	driver *drivenCommit
	locker commit.Locker // the driver, if it implements commit.Locker and writes are buffered; otherwise nil
}

// newDriven wraps inner so that attempts commit through driver. buffer is nil unless writes are buffered.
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

// commit uses the driver for every commit that needs a round trip, even a read-only commit. Under a commit
// protocol with a driver, the nodes accept commit requests only from the driver.
func (d *driven) commit() {
	s, buffer := d.s, d.driver.buffer
	path := s.commit.choosePath()
	switch {
	case s.readsStale():
	case d.locker != nil && d.locker.HasLocks(): // the driver must release its locks
		path = commitpath.Coordinated
	case len(s.branches.list) == 0 && buffer != nil && buffer.usedCache: // the driver must validate the cached reads
		path = commitpath.OneRound
	}
	s.commit.start(path, d.driver, d.driver)
}

func (d *driven) beforeSend(*wire.Message) {}

// afterReceive handles a commit that the driver has left to a coordinator (see commit.Round.Submit), and that has
// failed with a leader change or a timeout. It marks the cached leader as suspect for each participant that has
// never replied, which causes a search for the current leader. The driver's Send expects no reply, so the client
// would not otherwise notice that such a participant's leader is gone.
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
