package replica

import (
	"fmt"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
)

// Design is what distinguishes one protocol from another.
type Design struct {
	// Epoch is how long a batcher collects entries, from the first one.
	Epoch time.Duration
	// Lookup is how long a forwarder collects requests for the homes of other partitions' rows. If it is 0, every
	// shard knows all homes.
	Lookup time.Duration
	// Locks is shared, exclusive or shard, as calvin's parameter. The default is shared.
	Locks string

	// SingleLog makes commit.Geography.Ordering the home of every row. Batches then end at multiples of Epoch.
	SingleLog bool
	// Order is called at the forwarder of a multi-home transaction. It must see to it that AddToBatch is called
	// once in each home.
	Order func(e Entry)
	// Receive handles the messages that the protocol has sent with Post.
	Receive func(from txnproto.ShardID, p commit.Payload)
	// Requested, if set, is called when an entry has requested its locks at this shard. after lists the transactions
	// that it waits for, and last reports that it was the transaction's last entry for this partition.
	Requested func(t *Txn, after []txnproto.TxnID, last bool)
}

// Shard is one region's copy of one partition. It implements commit.Replica.
type Shard struct {
	Host      commit.ReplicaHost
	Geography commit.Geography
	Region    commit.Region
	Partition int

	design Design
	forwarder
	homeLog
	scheduler

	timers    map[uint64]timer
	lastTimer uint64
}

var _ commit.Replica = (*Shard)(nil)

type timer struct {
	name   string
	expire func()
}

// New returns the controller of h's shard.
func New(h commit.ReplicaHost, d Design) *Shard {
	g := h.Geography()
	s := &Shard{Host: h, Geography: g, Region: g.RegionOf(h.Shard()), Partition: g.PartitionOf(h.Shard()), design: d, timers: map[uint64]timer{}}
	s.forwarder = forwarder{s: s, clients: map[txnproto.ClientID]*submissions{}}
	s.lookups = s.NewBatcher("home lookup batch", d.Lookup, s.lookUp)
	s.homeLog = homeLog{s: s, batcher: s.NewBatcher("end of epoch", d.Epoch, s.sendToLeader)}
	s.scheduler = scheduler{s: s, tasks: map[txnproto.TxnID]*task{}, byRef: make([]*task, 1), locks: make([]*locktable.Table, g.Regions)}
	return s
}

// Leader returns the shard that keeps a region's log.
func (s *Shard) Leader(r commit.Region) txnproto.ShardID { return s.Geography.Shard(r, 0) }

// Post sends p to a shard, or handles it at once if that is this one.
func (s *Shard) Post(to txnproto.ShardID, p commit.Payload) {
	if to == s.Host.Shard() {
		s.Deliver(to, p)
		return
	}
	s.Host.Post(to, p)
}

// transitHost is a commit.ReplicaHost that measures its messages, as the engine's does.
type transitHost interface {
	Transit(from txnproto.ShardID) wire.Parts
}

// Transit returns the latency, since its Post, of the message that is being delivered. It is zero if from is this
// shard. A protocol adds it to the latency of the transactions that the message carries.
func (s *Shard) Transit(from txnproto.ShardID) wire.Parts {
	if h, ok := s.Host.(transitHost); ok {
		return h.Transit(from)
	}
	return wire.Parts{}
}

// Deliver implements commit.Replica.
func (s *Shard) Deliver(from txnproto.ShardID, p commit.Payload) {
	switch p := p.(type) {
	case *lookup:
		p.transit = s.Transit(from)
		s.Post(from, (*lookupReply)(p))
	case *lookupReply:
		p.transit.Add(new(s.Transit(from)))
		s.onLookupReply(p)
	case *forwarded:
		p.Waits.Add(new(s.Transit(from)))
		s.AddToBatch(Entry(*p))
	case unlogged:
		Batch(p).AddWaits(s.Transit(from))
		s.Log(Batch(p), s.distribute)
	case *logged:
		s.schedule(p)
	case *rows:
		s.taskOf(p.txn).receive(p)
	case *outcome:
		s.onOutcome(p)
	default:
		s.design.Receive(from, p)
	}
}

// After calls expire after d. simulate explain shows the name as what a transaction waited for.
func (s *Shard) After(d time.Duration, name string, expire func()) {
	s.lastTimer++
	s.timers[s.lastTimer] = timer{name, expire}
	s.Host.After(d, s.lastTimer)
}

// Timer implements txnproto.Timed.
func (s *Shard) Timer(id uint64) {
	t := s.timers[id]
	delete(s.timers, id)
	t.expire()
}

// TimerName implements txnproto.TimerNamer.
func (s *Shard) TimerName(id uint64) string { return s.timers[id].name }

// Prepare implements txnproto.Controller. No shard votes.
func (s *Shard) Prepare(tx *txnproto.Txn) txnproto.Answer {
	panic(fmt.Sprintf("replica: %v is asked to prepare", tx.ID))
}
