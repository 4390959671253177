package client

import (
	"interleave/internal/engine/commitpath"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// driven commits through the commit protocol's own commit.Driver, which runs at the client and
// takes the place of the coordinator. The operations before the commit are unchanged, unless the
// driver is an interceptor; see intercepted.
type driven struct {
	execution
	s      *session
	driver *drivenCommit
	locker commit.Locker // the driver, if it is one and writes are buffered; otherwise nil
}

// newDriven returns the execution for a driver. buffer is nil unless writes are buffered.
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

// commit calls the driver on every path that needs messages, because the nodes of its commit
// protocol accept no other commit requests.
func (d *driven) commit() {
	s, buffer := d.s, d.driver.buffer
	path := s.commit.choosePath()
	switch {
	case s.readsStale():
	case d.locker != nil && d.locker.HasLocks(): // the driver must release them
		path = commitpath.Coordinated
	case len(s.branches.list) == 0 && buffer != nil && buffer.usedCache: // it must validate its cached reads
		path = commitpath.OneRound
	}
	s.commit.start(path, d.driver, d.driver)
}

func (d *driven) beforeSend(*wire.Message) {}

// afterReceive handles the failure of a commit that the driver has left to a coordinator; see
// commit.Round.Submit. It starts a search for the leaders of the participants that have never
// answered. A driver's Send needs no answer, so the client would not notice that such a leader is gone.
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
