package client

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// timestampHandler receives a timestamp from the oracle.
type timestampHandler interface {
	onTimestamp(ts txnproto.Timestamp)
}

// timestamper assigns a timestamp to each attempt of a session, and a snapshot to each statement.
type timestamper struct {
	s              *session
	lastReading    event.Time       // the clock reading in the client's latest timestamp
	waiter         timestampHandler // receives the timestamp that has been requested from the oracle
	attempts       uint32           // that have got a timestamp, over all requests
	tableLocksOnly bool             // the attempt has run only LOCK TABLE, and has no snapshot yet
	// statement is the snapshot of the current statement, or 0 if there is none. It is used for programs that mark
	// statement boundaries, such as SQL scripts (see txnproto.Conductor). In an attempt that makes follower reads,
	// this field instead holds the snapshot of the whole attempt.
	statement txnproto.Version
}

// stampAttempt gives a new attempt its timestamp. It reports false if the oracle must be asked instead. Until the
// oracle replies, tx.TS is a lower bound on the attempt's timestamp.
func (t *timestamper) stampAttempt() bool {
	s := t.s
	t.tableLocksOnly, t.statement = false, 0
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
			t.recordStart()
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
	tx.TS = ts
	t.attempts++
	if tx.FirstTS == 0 && t.s.c.cfg.Protocol.AgeByCount {
		tx.FirstTS = txnproto.CountedAge(t.s.id, t.attempts)
	}
	// FirstTS is normally set in the first attempt. A retry sets it if the first attempt aborted while waiting for
	// the oracle.
	if tx.FirstTS == 0 {
		tx.FirstTS = ts
	}
	if stamper := t.s.c.cfg.Stamper; stamper != nil {
		stamper.Stamp(tx)
	}
	t.recordStart()
}

// recordStart updates Clients.startTS.
func (t *timestamper) recordStart() {
	*freelist.At(&t.s.c.startTS, int(t.s.id)) = t.s.tx.TS
}

// setsSnapshots reports whether operations get their snapshots from the client: in a follower
// read, or under a protocol that takes a snapshot for each statement.
func (t *timestamper) setsSnapshots() bool {
	return t.s.readsStale() || t.s.c.cfg.Protocol.Draws&txnproto.DrawsStatement != 0
}

// setSnapshot sets the snapshot that op reads, or reports false if the oracle must be asked for one.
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
		return false
	}
	return true
}

// setOracleSnapshot makes the oracle's timestamp the snapshot of op, and of the rest of its statement.
func (t *timestamper) setOracleSnapshot(op *txnproto.Op, ts txnproto.Timestamp) {
	op.Snapshot = txnproto.Version(ts)
	if t.s.request.conductor != nil {
		t.statement = op.Snapshot
	}
}

// asksOraclePerStatement reports whether each statement needs its own snapshot from the oracle.
func (t *timestamper) asksOraclePerStatement() bool {
	cfg := &t.s.c.cfg
	return cfg.Stamping.Source == FromOracle && cfg.Protocol.Draws&txnproto.DrawsStatement != 0 && !t.s.readsStale()
}

// setBatchSnapshot gives all operations of a batch the snapshot of the current statement, if there is one.
func (t *timestamper) setBatchSnapshot(ops []txnproto.Op) {
	t.beginStatement()
	for i := range ops {
		ops[i].Snapshot = t.statement
	}
}

// beginStatement takes the current statement's snapshot, unless the statement already has one. It applies only if
// the program marks statement boundaries (see txnproto.Conductor), the protocol uses a snapshot per statement, and
// timestamps come from the counter. The snapshot is used on all shards. The first statement's snapshot is also the
// transaction's snapshot, because BEGIN takes no snapshot, as in PostgreSQL.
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

// beforeTableLock is called for an operation that locks a table, and follows PostgreSQL's rules. A statement's
// snapshot is taken only after the statement has its table locks. The transaction's snapshot is taken before its
// first statement other than LOCK TABLE.
func (t *timestamper) beforeTableLock(op *txnproto.Op) {
	if op.Newest {
		t.tableLocksOnly = t.tableLocksOnly || len(t.s.branches.list) == 0
		return
	}
	open := t.statement
	t.beginStatement()
	t.statement = open
}

// askOracle requests a timestamp from the oracle. The handler h receives the reply.
func (t *timestamper) askOracle(h timestampHandler) {
	t.s.state, t.waiter = stateTimestamp, h
	t.s.router.callOracle()
}

// onReply handles the oracle's reply.
func (t *timestamper) onReply(ts txnproto.Timestamp) {
	t.s.attempt.charge(wire.PartTimestamp, t.s.router.elapsed())
	t.waiter.onTimestamp(ts)
}

// observeCommit ensures that the session's next timestamp from its clock is greater than ts, the session's latest
// commit timestamp. It does nothing under Protocol.ComputesCommitTS, because a computed commit timestamp is not a
// clock reading.
func (t *timestamper) observeCommit(ts txnproto.Timestamp) {
	if c := t.s.c; c.fromClock() && ts != 0 && !c.cfg.Protocol.ComputesCommitTS {
		t.lastReading = max(t.lastReading, c.readingOf(ts))
	}
}

// catchUp handles m, a shard's reply that aborts the attempt. Under Stamping.CatchUp, it advances the client's
// clock past the highest timestamp that the shard has seen.
func (t *timestamper) catchUp(m *wire.Message) {
	s := t.s
	if st := &s.c.cfg.Stamping; st.CatchUp && (m.Reason == txnproto.TSOrder || m.Reason == txnproto.WriteConflict || m.Reason == txnproto.LeaderChange) {
		st.Clocks.MoveOn(int(s.id), s.now(), s.c.readingOf(m.MaxSeenTS)+1)
	}
}
