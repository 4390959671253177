package mockhost

import (
	"slices"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/commitpath"
)

// Config is what a Driver runs.
type Config struct {
	Protocol *txnproto.Protocol
	Params   map[string]string
	Shards   int            // key k is in shard k mod Shards
	Keys     txnproto.Key   // rows are 0 to Keys-1
	Present  []txnproto.Key // those that exist at the start
	Seed     rng.Seed
	// DeclareReadOnly has programs that only read and scan declare so; see Protocol.TellReadOnly.
	DeclareReadOnly bool
	// Levels are the isolation levels that requests ask for, in turn; empty: none asks.
	Levels []txnproto.Level
	// Priorities are given to requests in turn; empty: all are 0.
	Priorities []txnproto.Priority
	// Skew, when not 0, makes an attempt's timestamp a reading of a clock that may be off
	// by so much either way, another for each attempt: in no order, but none twice.
	Skew time.Duration
	// After is called when a controller call, and what followed from it, is over.
	After func(s txnproto.ShardID, c txnproto.Controller)
}

// Driver is a set of shards under one protocol.
type Driver struct {
	Config
	Loop   *event.Loop
	Shards []*Shard

	History []*Attempt // committed ones, in order of decision
	all     []*Attempt // in order of ID, for Calls
	begun   []*Attempt // those that may be undecided

	params  txnproto.Params
	newest  txnproto.Timestamp
	lastTxn txnproto.TxnID
	skews   *rng.Stream
	inFile  bool // the protocol
	calls   []func()
	callLog []loggedCall
	run     event.HandlerID
	rivals  []rivals

	// stepped is set if an Execution takes the steps. The messages between controllers then stay in held, in order, until
	// it delivers them, and the log has the timers and messages too.
	stepped bool
	held    []heldMessage
	blamed  blame
	// changedAt is the time of the latest call that can have freed a waiter. A timer by itself is none.
	changedAt event.Time
	onAnswer  func(s *Shard, b *branch, entry int) // may be nil; see Shard.answered

	fileCalls *fileCalls // nil unless an Execution traces
}

// NewDriver makes a driver. It panics on parameters that the protocol does not take.
func NewDriver(c Config) *Driver {
	d := newIdleDriver(c)
	d.startControllers()
	return d
}

// newIdleDriver returns a driver whose shards have no controllers yet.
func newIdleDriver(c Config) *Driver {
	p, err := txnproto.NewParams(c.Protocol.Name, c.Protocol.Params, c.Params)
	if err != nil {
		panic(err)
	}
	c.Protocol = c.Protocol.Under(p)
	d := &Driver{Config: c, Loop: event.New(), params: p}
	d.callLog = make([]loggedCall, 0, 24) // enough for most runs of an Enumeration
	d.inFile = protofile.Named(c.Protocol.Name) != nil
	d.skews = c.Seed.Stream("skews")
	d.run = d.Loop.Handle("controltest.call", func(arg uint64) {
		f := d.calls[arg]
		d.calls[arg] = nil
		f()
	})
	for i := range c.Shards {
		s := &Shard{id: txnproto.ShardID(i), d: d, store: newStore(c.Protocol.Versioning)}
		s.stats.Extra = map[string]uint64{}
		s.timer = d.Loop.Handle("controltest.timer", s.fire)
		d.Shards = append(d.Shards, s)
	}
	for _, k := range c.Present {
		d.ShardOf(k).store.set(txnproto.Row{Key: k, Exists: true})
	}
	return d
}

func (d *Driver) startControllers() {
	for _, s := range d.Shards {
		s.control = s.newController()
	}
}

// access runs op of a on one shard after another, as a session does, and tells reply the
// last answer, or the first that refuses. told is as for Shard.Access.
func (d *Driver) access(a *Attempt, op txnproto.Op, reply func(txnproto.Answer), told func(txnproto.AbortReason)) {
	shards := d.shardsFor(&op)
	var next func(txnproto.Answer)
	next = func(v txnproto.Answer) {
		if !v.IsGranted() || len(shards) == 0 {
			reply(v)
			return
		}
		s := shards[0]
		shards = shards[1:]
		s.Access(a, op, next, told)
	}
	next(txnproto.Granted)
}

// call runs f after the events that are due now.
func (d *Driver) call(f func()) {
	d.calls = append(d.calls, f)
	d.Loop.After(0, d.run, uint64(len(d.calls)-1))
}

// Attempt is one transaction attempt.
type Attempt struct {
	ID       txnproto.TxnID
	Request  txnproto.RequestID
	Client   txnproto.ClientID // whose request it is; Begin gives each request one of its own
	TS       txnproto.Timestamp
	First    txnproto.Timestamp
	CommitTS txnproto.Timestamp // see txnproto.Info.CommitTS
	Number   int
	Hits     int
	Outcome  txnproto.Outcome
	Reason   txnproto.AbortReason
	Reads    []Read
	Writes   []Write        // versions that it installed
	wrote    int            // rows written when it asked to commit
	ReadOnly bool           // declared to read only
	Level    txnproto.Level // asked for
	Priority txnproto.Priority
	Place    txnproto.Place
	Claims   []txnproto.Claim // with which it is sequenced
	save     int              // savepoints set so far
	marks    []int            // len(Reads) at each
	grown    []int            // the mark of growth at each
	branches []*branch
	agreed   txnproto.Vote
	growth   client.Growth
	past     bool       // its lock point
	From     []*Attempt // whose exposed writes it has read, as long as these were undecided
	Exposed  []ReadOf   // versions that others have read so

	buffered []txnproto.ShardID // the shards of the writes that it sends with its commit
	path     commitpath.Path
	readsAt  txnproto.Timestamp // the latest Txn.ReadsAt of its branches

	// For CheckValues.
	accesses  []rowAccess
	accessed  []int // len(accesses) at each savepoint
	installed []txnproto.Row
}

// ReadOf is a version of a key that was read or written.
type ReadOf struct {
	Key     txnproto.Key
	Version txnproto.Version
}

// Read is a version that was read, by a scan or by itself.
type Read struct {
	ReadOf
	Scanned bool
}

// Write is a version that was installed, of a row or of its absence.
type Write struct {
	ReadOf
	Deleted bool
}

// Begin starts an attempt of a request; prev is the request's attempt before, or nil.
func (d *Driver) Begin(r txnproto.RequestID, prev *Attempt) *Attempt {
	d.lastTxn++
	ts := d.drawTS()
	a := &Attempt{ID: d.lastTxn, Request: r, Client: txnproto.ClientID(r), TS: ts, First: ts, Number: 1}
	if n := len(d.Levels); n > 0 {
		a.Level = d.Levels[int(r)%n]
	}
	if n := len(d.Priorities); n > 0 {
		a.Priority = d.Priorities[int(r)%n]
	}
	a.branches = make([]*branch, len(d.Shards))
	d.all = append(d.all, a)
	d.begun = append(d.begun, a)
	if prev != nil {
		a.First, a.Number, a.Hits = prev.First, prev.Number+1, prev.Hits
		if prev.Reason == txnproto.Deadlock {
			a.Hits++
		}
	}
	return a
}

// idBits are the low bits of a clock's timestamp, which tell attempts apart.
const idBits = 24

// drawTS draws the timestamp of the newest attempt.
func (d *Driver) drawTS() txnproto.Timestamp {
	if d.Skew == 0 {
		d.newest++
		return d.newest
	}
	off := time.Duration(d.skews.Uint64n(2*uint64(d.Skew) + 1))
	ts := d.clockTS(off) + txnproto.Timestamp(d.lastTxn)
	d.newest = max(d.newest, ts)
	return ts
}

// clockTS is the least timestamp of a clock that is ahead by off, less the skew.
func (d *Driver) clockTS(off time.Duration) txnproto.Timestamp {
	const latest event.Time = 1 << (62 - idBits) // The clocks stop after some minutes, or timestamps would overflow.
	return txnproto.Timestamp(min(d.Loop.Now(), latest).Add(off)+1) << idBits
}

// participants returns the shards where the attempt has a branch that it has not left, or will open one for its writes.
func (a *Attempt) participants() []txnproto.ShardID {
	var ids []txnproto.ShardID
	for i, b := range a.branches {
		if b != nil && !b.left || slices.Contains(a.buffered, txnproto.ShardID(i)) {
			ids = append(ids, txnproto.ShardID(i))
		}
	}
	return ids
}

// judge merges the votes of a's branches and returns why it may not commit, if so.
func (d *Driver) judge(a *Attempt) txnproto.AbortReason {
	a.agreed = txnproto.Vote{}
	for _, b := range a.branches {
		if b == nil || d.Protocol.Agree == nil || a.path != commitpath.Coordinated {
			continue
		}
		var r txnproto.AbortReason
		if a.agreed, r = d.Protocol.Agree(a.agreed, b.tx.Vote); r != txnproto.NoReason {
			return r
		}
	}
	return txnproto.NoReason
}

// decide notes the commit decision, once. REQUIRES: judge has nothing against it.
func (d *Driver) decide(a *Attempt) {
	if a.Outcome == txnproto.Committed {
		return
	}
	a.Outcome = txnproto.Committed
	wrote := slices.ContainsFunc(a.branches, func(b *branch) bool { return b != nil && len(b.tx.Puts) > 0 })
	if wrote && d.Protocol.Versioning == txnproto.VersionByCommit {
		d.newest++
		a.CommitTS = d.newest
	}
	for _, b := range a.branches {
		if b != nil && b.recovered {
			a.agreed = txnproto.Vote{} // as when the coordinator is the one that was lost
		}
	}
	for _, b := range a.branches {
		if b != nil && !b.left {
			b.tx.CommitTS, b.tx.Agreed = a.CommitTS, a.agreed
		}
	}
	d.History = append(d.History, a)
}

// Aborts counts the attempts that were aborted, by reason. A program that rolls back has no reason, and does not count.
func (d *Driver) Aborts() map[txnproto.AbortReason]int {
	counts := map[txnproto.AbortReason]int{}
	for _, a := range d.all {
		if a.Reason != txnproto.NoReason {
			counts[a.Reason]++
		}
	}
	return counts
}

// PartlyCommitted returns the aborted attempts that a controller has finished as committed. That happens to a branch that has
// only read, and ends before the decision.
func (d *Driver) PartlyCommitted() (attempts []*Attempt) {
	for _, c := range d.callLog {
		if c.kind == callFinish && c.outcome == txnproto.Committed && d.all[c.txn-1].Outcome == txnproto.Aborted {
			attempts = append(attempts, d.all[c.txn-1])
		}
	}
	return attempts
}

// Stuck lists the branches that wait.
func (d *Driver) Stuck() []txnproto.TxnID {
	var ids []txnproto.TxnID
	for _, s := range d.Shards {
		for _, b := range s.slots {
			if b != nil && b.wait {
				ids = append(ids, b.tx.ID)
			}
		}
	}
	return ids
}

// Open counts branches that have not ended.
func (d *Driver) Open() int {
	n := 0
	for _, s := range d.Shards {
		for _, b := range s.slots {
			if b != nil {
				n++
			}
		}
	}
	return n
}

// Stats sums the controllers' counters.
func (d *Driver) Stats() txnproto.ControlStats {
	sum := txnproto.ControlStats{Extra: map[string]uint64{}}
	for _, s := range d.Shards {
		sum.Merge(&s.stats)
	}
	return sum
}
