package txnproto

import "sort"

// Protocol is a registered concurrency control. The fields up to New are what each needs.
type Protocol struct {
	Name    string
	Family  string // "two-phase locking", "timestamp ordering", "optimistic", …
	Promise string // the isolation level, as txnproto/history writes it, with the default parameters
	Help    string // one line
	Source  string // the publication it follows
	Params  []Param
	// New makes the controller of one shard.
	New func(h Host, p Params) Controller

	// PromiseWith returns the level promised under p, for a protocol whose parameters
	// change it; nil: it is Promise under all. Promised tells.
	PromiseWith func(p Params) string
	// Levels says which isolation level, as txnproto/history writes it, a transaction is
	// promised that asks for l; nil: whatever it asks for, it is Promised.
	Levels func(l Level, p Params) string
	// Anomalies names the textbook anomalies that it does not prevent: some of those in
	// txnproto/conformance, which holds the protocol to showing these and no others.
	Anomalies []string

	// Of the commit:

	// Reads says when a transaction that has written nothing is done, and whether one that
	// has written is prepared where it has only read.
	Reads ReadRule
	// DropReadOnly says that a participant which has only read may release everything when
	// it has prepared: nothing that is acquired after that can come before what it has read.
	// Without it the branch stays until the decision. A new leader does not know of it; so,
	// before it serves, it has the other shards give up every commit that it was in and that
	// is not decided yet.
	DropReadOnly bool
	// Agree merges a branch's vote into the sum of those before it, zero at first, and
	// may end the commit with a reason; nil: votes carry nothing. The order of votes
	// must not matter.
	Agree func(sum, vote Vote) (Vote, AbortReason)
	// CoordinatorLog says that its commits go by the coordinator's log alone where the run
	// does not ask for another way.
	CoordinatorLog bool

	// Of versions and timestamps:

	// Versioning says how versions are numbered and whether old ones are kept.
	Versioning Versioning
	// Draws says when transactions draw timestamps.
	Draws Draws
	// ClockCommit lets it run on loose clocks although it draws at commit: a snapshot
	// is the reading of the client's clock, operations wait until their machine's clock
	// is as far, each branch prepares at its machine's reading (Host.PrepareTS), and
	// the greatest of these is the commit's timestamp.
	ClockCommit bool

	// Of locks:

	// Coarse returns from how many operations of a transaction in a shard on it can be in
	// conflict with others over rows that it has not accessed, as where tables are locked; 0,
	// as nil, says never.
	Coarse func(p Params) int
	// WaitClauses says that operations wait, or do not, as their Wait and Timeout have it.
	// Without it they do whatever the protocol does with an operation that has neither.
	WaitClauses bool

	// LocksDatabase says that its controllers lock all that they have at once; see DatabaseLock.
	LocksDatabase bool

	// Of what a program tells before it runs:

	// TellReadOnly makes the session tell whether a program declares nothing but
	// reads (Txn.ReadOnly). One that is no Declarer counts as an updater.
	TellReadOnly bool
	// Declares makes the session lock what a program declares, shard after shard in order
	// of key, with LockShared and LockExclusive, before its first operation. The rows that it
	// reads come with their locks. Unless it scans, the program then runs on them at its
	// client, and the shards are sent what it has written when it asks to commit.
	Declares bool
	// Sequenced makes the session ask for a place in a global order, with all that the
	// program declares (Claims), before its first operation: see Sequence, Txn.Place.
	// Every shard claimed is told when an attempt ends, been to or not. A protocol of
	// this kind has a parameter epoch, a duration: how long a sequencer collects.
	Sequenced bool
}

// Promised is the isolation level that the protocol promises under params.
func (p *Protocol) Promised(params Params) string {
	if p.PromiseWith == nil {
		return p.Promise
	}
	return p.PromiseWith(params)
}

// PromisedTo is the isolation level that a transaction is promised which asks for l.
func (p *Protocol) PromisedTo(l Level, params Params) string {
	if p.Levels == nil || l == DefaultLevel {
		return p.Promised(params)
	}
	return p.Levels(l, params)
}

// Exposes reports whether writes can be seen before they are committed: the controllers
// are Exposers, and sessions tell them of lock points as far as programs foretell them.
func (p *Protocol) Exposes() bool { return p.Versioning == VersionByExposure }

// OnClocks reports whether the protocol is right with timestamps from loose clocks.
func (p *Protocol) OnClocks() bool { return p.ClockCommit || !p.Draws.InOrder() }

// ReadRule says when a transaction is done with what it has only read.
type ReadRule uint8

// The rules.
const (
	// ReadsAsked: when the controller of each shard it has read at has let it prepare.
	ReadsAsked ReadRule = iota
	// ReadsTimed: likewise, at one timestamp for all. Each shard says with its answers from
	// when on what was read there is valid (Txn.ReadsAt), and the latest of these is asked for.
	ReadsTimed
	// ReadsLocked: with its last read, if that and all before it were at one shard, since
	// all its locks were held at that moment. Several shards are asked, all at once.
	ReadsLocked
	// ReadsFinal: with its last read. What it was given belongs together whatever others do.
	// Unless votes say more (Agree), that goes for what a writer has read, too: a shard where
	// it has only read is told that it is over there, and has no part in its commit.
	ReadsFinal
	// ReadsDeclared: as ReadsFinal when it was declared to read only, else as ReadsLocked.
	ReadsDeclared
)

// Versioning is how a protocol's store numbers and keeps versions.
type Versioning uint8

// The ways.
const (
	VersionLatest     Versioning = iota // 1, 2, 3 … by order of installation; only the newest is kept
	VersionByCommit                     // by CommitTS; old versions are kept while a snapshot may need them
	VersionByBegin                      // by TS of the writer; likewise
	VersionByExposure                   // by Put.Version, which an Exposer has set; only the newest is kept
	VersionByAge                        // by TS of the writer; only the newest is kept, whichever came first
)

// KeepsOld reports whether versions are kept that newer ones have superseded.
func (v Versioning) KeepsOld() bool {
	switch v {
	case VersionByCommit, VersionByBegin:
		return true
	case VersionLatest, VersionByExposure, VersionByAge:
		return false
	default:
		panic("txnproto: unknown versioning")
	}
}

var protocols []*Protocol

// Register adds a protocol to the list that the command, its help and the
// reference are made from. It panics on a name taken twice.
func Register(p *Protocol) {
	if _, ok := ProtocolNamed(p.Name); ok {
		panic("txnproto: protocol registered twice: " + p.Name)
	}
	if _, err := NewParams(p.Name, p.Params, nil); err != nil {
		panic(err)
	}
	for _, d := range p.Params {
		if err := d.check(d.Default); err != nil {
			panic("txnproto: " + p.Name + "." + d.Name + ": default: " + err.Error())
		}
	}
	if params, _ := NewParams(p.Name, p.Params, nil); p.Promised(params) != p.Promise {
		panic("txnproto: " + p.Name + ": PromiseWith returns " + p.Promised(params) + " for the default parameters, but Promise is " + p.Promise)
	}
	if p.Sequenced {
		if d, ok := (Params{defs: p.Params}).def("epoch"); !ok || d.Kind != ParamDuration {
			panic("txnproto: " + p.Name + ": a Sequenced protocol needs a duration parameter named epoch")
		}
	}
	protocols = append(protocols, p)
	sort.SliceStable(protocols, func(i, j int) bool { return protocols[i].Name < protocols[j].Name })
}

// Protocols returns the registered protocols in order of name.
func Protocols() []*Protocol { return protocols }

// ProtocolNamed returns the protocol of that name.
func ProtocolNamed(name string) (*Protocol, bool) {
	for _, p := range protocols {
		if p.Name == name {
			return p, true
		}
	}
	return nil, false
}

// MustProtocol returns the protocol of that name, which the caller knows to be registered.
func MustProtocol(name string) *Protocol {
	p, ok := ProtocolNamed(name)
	if !ok {
		panic("txnproto: protocol " + name + " is not registered")
	}
	return p
}
