// Package shard is one shard of a real cluster: the state machine of every replica ([State]), and the transaction
// processing of its leader ([Leader]). It has no goroutine and does no I/O. Its node calls it with one event at a time,
// which is a message, an applied log entry or the passing of time.
//
// A branch is the part of an attempt at one shard. Its operations go to the controller and then to the rows
// (operations.go). It commits by two-phase commit with presumed abort (coordinator.go, participant.go):
//
//	client ─ commit ─► coordinator ─ prepare ─► participant ─► log  stage
//	                   coordinator ◄─ vote ──── participant
//	                   coordinator ─► log                           commit
//	client ◄─ outcome─ coordinator ─ decide ──► participant ─► log  finish
//	                   coordinator ◄─ ack ───── participant
//
// A branch without writes logs nothing. The entries have what recovery would need, but there is no recovery: a change of
// leader ends the run.
package shard

import (
	"fmt"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Node is what a leader needs from its node. Neither method may block or call the leader.
type Node interface {
	// Send sends m to the shard m.To, or to the clients.
	Send(m *transport.Message)
	// Propose appends an entry to the shard's log. Entries keep their order.
	Propose(entry []byte)
}

// Leader hosts the shard's controller.
type Leader struct {
	id         txnproto.ShardID
	db         *transport.Database
	node       Node
	state      *State
	host       *host
	controller txnproto.Controller
	exposer    txnproto.Exposer // the controller if it allows dirty reads, and otherwise nil

	branches      branchTable
	coordinations map[txnproto.TxnID]*coordination
	forget        []txnproto.TxnID // aborted after they were staged; the next entry removes them
	proposed      uint64           // the number of entries
	reported      uint64           // the value of proposed at the last call of TakeUsage

	// effects are what the controller has requested of its host. They run after its call has returned, so that it is
	// never re-entered. They precede the operations in resumed, whose branches they may abort.
	effects, resumed []func()
}

// NewLeader returns the leader of a shard whose log is empty.
func NewLeader(id txnproto.ShardID, db *transport.Database, state *State, node Node) *Leader {
	l := &Leader{id: id, db: db, node: node, state: state, coordinations: map[txnproto.TxnID]*coordination{}}
	l.branches.byClient = make([][]*branch, db.Plan.Clients)
	l.host = newHost(l)
	l.controller = db.Protocol.New(l.host, db.Params)
	if db.Protocol.Versioning == txnproto.VersionByExposure {
		l.exposer = txnproto.MustAs[txnproto.Exposer](l.controller)
	}
	return l
}

// Receive handles a message.
func (l *Leader) Receive(m *transport.Message) {
	l.host.newest = max(l.host.newest, m.Newest)
	l.host.oldest = max(l.host.oldest, m.Oldest)
	switch m.Kind {
	case transport.Op, transport.Peek:
		l.onOp(m)
	case transport.Release:
		if b := l.branches.of(&m.Tx); b != nil && b.state == idle {
			l.exposer.Shrink(&b.tx, m.Ahead)
		}
	case transport.Abort:
		l.end(l.branches.of(&m.Tx), txnproto.Aborted)
	case transport.End:
		l.end(l.branches.of(&m.Tx), txnproto.Committed)
	case transport.Control:
		txnproto.MustAs[txnproto.Messenger](l.controller).Receive(m.From, m.Peer)
	case transport.Commit:
		l.coordinate(m)
	case transport.Prepare:
		l.prepare(l.branches.of(&m.Tx), m, m.From)
	case transport.Decide:
		l.onDecision(m)
	case transport.Vote, transport.Timestamp, transport.Ack, transport.Wound:
		l.toCoordination(m)
	default:
		panic(fmt.Sprintf("shard: unexpected message %q", m.Kind))
	}
	l.drain()
}

// Applied handles an entry that State.Apply has returned.
func (l *Leader) Applied(e *Entry) {
	switch e.Kind {
	case stageEntry:
		if b := l.branches.of(&txnproto.Info{ID: e.Txn, Client: e.Client}); b != nil { // or else it has aborted since
			l.vote(b, txnproto.NoReason)
		}
	case commitEntry:
		l.report(transport.Installed, e.Txn, e.puts)
		l.coordinations[e.Txn].announce(txnproto.NoReason)
	case finishEntry:
		l.send(e.Coordinator, &transport.Message{Kind: transport.Ack, Tx: txnproto.Info{ID: e.Txn, Client: e.Client}})
	}
	l.drain()
}

// Advance sets the controller's clock, and runs its timers that are due. It precedes every other event.
func (l *Leader) Advance(now event.Time) { l.host.timers.RunUntil(now) }

// NextTimer returns when Advance must be called at the latest, or event.Never.
func (l *Leader) NextTimer() event.Time { return l.host.timers.NextAt() }

// Busy reports whether any transaction or log entry is unfinished.
func (l *Leader) Busy() bool {
	return len(l.branches.free) < len(l.branches.slots) || len(l.coordinations) > 0 || l.state.applied < l.proposed
}

// TakeUsage adds the log entries and the controller's statistics since the previous call to u.
func (l *Leader) TakeUsage(u *transport.Usage) {
	u.LogEntries += l.proposed - l.reported
	l.reported = l.proposed
	u.Control.Merge(&l.host.stats)
	l.host.stats = txnproto.ControlStats{Extra: map[string]uint64{}}
}

// drain runs what the current event has postponed, and whatever that postpones in turn.
func (l *Leader) drain() {
	for len(l.effects)+len(l.resumed) > 0 {
		queue := &l.effects
		if len(l.effects) == 0 {
			queue = &l.resumed
		}
		next := (*queue)[0]
		*queue = (*queue)[1:]
		next()
	}
}

func (l *Leader) send(to txnproto.ShardID, m *transport.Message) {
	m.From, m.To = l.id, to
	m.Newest = l.host.newest
	l.node.Send(m)
}

// report tells the checks about writes.
func (l *Leader) report(kind transport.Kind, txn txnproto.TxnID, puts []txnproto.Put) {
	l.send(transport.Clients, &transport.Message{Kind: kind, Tx: txnproto.Info{ID: txn}, Puts: puts})
}

// newEntry returns an entry about b, without its writes.
func (l *Leader) newEntry(kind entryKind, b *branch) *Entry {
	e := &Entry{header: header{Kind: kind, Txn: b.tx.ID, Client: b.tx.Client, Coordinator: b.coordinator, Version: txnproto.Version(b.tx.TS)}}
	if l.db.Protocol.Versioning == txnproto.VersionByCommit {
		e.Version = txnproto.Version(b.tx.CommitTS)
	}
	e.Watermark = txnproto.Version(l.host.oldest)
	if keeper, ok := txnproto.As[txnproto.Keeper](l.controller); ok {
		e.Watermark = min(e.Watermark, keeper.OldestRead())
	}
	return e
}

func (l *Leader) propose(e *Entry) {
	e.forget, l.forget = l.forget, nil
	l.proposed++
	padding := min(l.db.RowBytes(len(e.puts)), transport.MaxMessageBytes) // The node refuses an entry of that size.
	l.node.Propose(append(e.appendTo(nil), make([]byte, padding)...))
}
