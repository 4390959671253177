package client

import (
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// timestamper gives a session's attempts their timestamps, and statements their snapshots.
type timestamper struct {
	s              *session
	lastReading    event.Time       // of the client's clock, at its latest timestamp
	stamped        bool             // the attempt has its timestamp
	tableLocksOnly bool             // the attempt has run only LOCK TABLE, and has no snapshot yet
	statement      txnproto.Version // snapshot of a conductor's current statement, or of all follower reads; 0: none
}

// stampAttempt gives a new attempt its timestamp. It reports false if it has asked the oracle;
// until the reply, tx.TS is a lower bound.
func (t *timestamper) stampAttempt() bool {
	s := t.s
	t.stamped, t.tableLocksOnly, t.statement = false, false, 0
	draws := s.c.cfg.Protocol.Draws
	ts := txnproto.Timestamp(s.tx.ID)
	switch s.c.cfg.Stamping.Source {
	case FromCounter:
	case FromClock:
		if draws != 0 {
			t.lastReading = max(s.c.cfg.Stamping.Clocks.Read(int(s.id), s.now()), t.lastReading+1)
			ts = s.c.newClockTS(s.id, t.lastReading)
		}
	case FromOracle:
		if s.readsStale() {
			break
		}
		if draws&txnproto.DrawsBegin != 0 || draws&txnproto.DrawsFirst != 0 && s.tx.FirstTS == 0 || draws&txnproto.DrawsReader != 0 && s.tx.ReadOnly {
			s.tx.TS = ts
			t.askOracle()
			return false
		}
	default:
		panic("client: unknown source of timestamps")
	}
	if s.readsStale() {
		t.statement = txnproto.Version(s.c.stale.choose(s.c, ts))
	}
	t.assign(ts)
	return true
}

// assign makes ts the attempt's timestamp.
func (t *timestamper) assign(ts txnproto.Timestamp) {
	tx := &t.s.tx
	t.stamped, tx.TS = true, ts
	if tx.FirstTS == 0 { // also if the first attempt was lost while it waited for the oracle
		tx.FirstTS = ts
	}
	if stamper := t.s.c.cfg.Stamper; stamper != nil {
		stamper.Stamp(tx)
	}
}

// setsSnapshots reports whether operations get their snapshots from the client: in a follower
// read, or under a protocol with one for each statement.
func (t *timestamper) setsSnapshots() bool {
	return t.s.readsStale() || t.s.c.cfg.Protocol.Draws&txnproto.DrawsStatement != 0
}

// setSnapshot sets the snapshot that op reads, or reports false if it has asked the oracle.
// REQUIRES: setsSnapshots.
func (t *timestamper) setSnapshot(op *txnproto.Op) bool {
	c := t.s.c
	if op.Named.OnTable() {
		t.beforeTableLock(op)
		return true
	}
	switch t.beginStatement(); {
	case t.statement != 0 && op.Newest:
		op.Snapshot = txnproto.Version(c.NewestTS())
	case t.statement != 0:
		op.Snapshot = t.statement
	case c.cfg.Stamping.Source == FromOracle && c.cfg.Protocol.Draws&txnproto.DrawsStatement != 0 && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan):
		t.askOracle()
		return false
	}
	return true
}

// beginStatement takes the snapshot of a conductor's statement at its first operation, if the
// protocol has one per statement. It applies to all shards. The first statement's snapshot is
// also the transaction's: as in PostgreSQL, BEGIN takes none.
func (t *timestamper) beginStatement() {
	s, c := t.s, t.s.c
	if s.request.conductor == nil || t.statement != 0 || c.cfg.Protocol.Draws&txnproto.DrawsStatement == 0 || c.cfg.Stamping.Source != FromCounter {
		return
	}
	if (len(s.branches.list) == 0 || t.tableLocksOnly) && c.NewestTS() != s.tx.TS {
		s.tx.TS = c.NewTS()
	}
	t.tableLocksOnly = false
	t.statement = txnproto.Version(c.NewestTS())
}

func (t *timestamper) endStatement() {
	if !t.s.readsStale() {
		t.statement = 0
	}
}

// beforeTableLock follows PostgreSQL: a statement's snapshot is taken once it has its table locks,
// and the transaction's before its first statement other than LOCK TABLE.
func (t *timestamper) beforeTableLock(op *txnproto.Op) {
	if op.Newest {
		t.tableLocksOnly = t.tableLocksOnly || len(t.s.branches.list) == 0
		return
	}
	open := t.statement
	t.beginStatement()
	t.statement = open
}

func (t *timestamper) askOracle() {
	t.s.state = stateTimestamp
	t.s.router.callOracle()
}

// onReply resumes the attempt or operation that has waited for the oracle.
func (t *timestamper) onReply(ts txnproto.Timestamp) {
	s := t.s
	s.attempt.charge(wire.PartTimestamp, s.router.elapsed())
	if !t.stamped {
		t.assign(ts)
		s.attempt.execute()
		return
	}
	if s.locker != nil {
		s.locker.onTimestamp(ts)
		return
	}
	if s.request.conductor != nil {
		t.statement = txnproto.Version(ts)
	}
	s.attempt.runAt(txnproto.Version(ts))
}

// observeCommit makes the session's next timestamp newer than that of its own commit, unless that is
// a logical one.
func (t *timestamper) observeCommit(ts txnproto.Timestamp) {
	if c := t.s.c; c.fromClock() && ts != 0 && !c.cfg.Protocol.ComputesCommitTS {
		t.lastReading = max(t.lastReading, c.readingOf(ts))
	}
}

// catchUp advances the client's clock past the highest timestamp seen by the shard that has
// aborted the attempt with m; see Stamping.CatchUp.
func (t *timestamper) catchUp(m *wire.Message) {
	s := t.s
	if st := &s.c.cfg.Stamping; st.CatchUp && (m.Reason == txnproto.TSOrder || m.Reason == txnproto.WriteConflict || m.Reason == txnproto.LeaderChange) {
		st.Clocks.MoveOn(int(s.id), s.now(), s.c.readingOf(m.MaxSeenTS)+1)
	}
}
