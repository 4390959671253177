package txnproto

// FamilyLocking is the Family of the two-phase locking protocols. In an executed schedule, their
// writes are shown where they were granted instead of at the commit. It changes a simulation only
// if Protocol.Latches is nil.
const FamilyLocking = "two-phase locking"

// Protocol describes a concurrency control protocol. Params and the fields after New are
// optional.
type Protocol struct {
	Name    string
	Family  string // FamilyLocking, "timestamp ordering", "optimistic", …
	Promise string // isolation level guaranteed with default parameters; see history.ParseLevel
	Help    string // one line
	Source  string // the publication it follows
	Params  []Param
	// New creates the controller of one shard, at startup and after each leader change.
	New func(h Host, p Params) Controller

	// PromiseWith returns the guaranteed isolation level if it depends on the parameters. If
	// nil, the level is always Promise.
	PromiseWith func(p Params) string
	// Adapt changes the fields of p that depend on the parameters; see Under. It must be
	// idempotent.
	Adapt func(p *Protocol, params Params)
	// Levels returns the isolation level guaranteed to a transaction that requests l. If nil,
	// the requested level is ignored.
	Levels func(l Level, p Params) string
	// RealTime declares that serializable transactions are also ordered in real time, unless their
	// start timestamps come from loosely synchronized clocks. Runs with faults check this, to detect
	// stale reads.
	RealTime bool
	// FreshReads declares that there are no stale reads: a committed transaction sees every write that
	// was acknowledged before its first attempt began, on the keys that it reads. Every run checks
	// this. It is weaker than strict serializability, since transactions on different keys may still be
	// reordered.
	FreshReads bool
	// Anomalies names the anomalies of package conformance that the protocol allows. The tests
	// require exactly these to occur.
	Anomalies []string
	// Priorities declares that the controller uses Txn.Priority. Otherwise, the report of a run with
	// priorities notes that they are ignored.
	Priorities bool
	// AwaitsRetries declares that other transactions wait until an aborted one is retried. The report
	// then warns about clients that back off or have a retry limit.
	AwaitsRetries bool
	// System, if set, makes the protocol a complete transaction system. It then runs on a cluster
	// and in textbook schedules, but not in SQL sessions. Package commit/conformance tests it.
	System System
	// Defaults replaces the defaults of settings with those under which the design's authors run it,
	// such as "logic": "node". The settings can be logic, leader-sync, log-writes and full-replication.
	// Its rivals in a comparison get its leader-sync and log-writes too.
	Defaults map[string]string
	// Departures are the differences from Source that can change a comparison.
	Departures []Departure
	// Avoids exempts the design from the check of a cost that it really does not have. The reason follows
	// the protocol's name in a sentence: "applies writes to its storage after the commit".
	Avoids map[Cost]string
	// Stages are the single-threaded steps on the path of every transaction; see [Stage].
	Stages []Stage
	// Latches declares when the protocol holds the latches of rows. If nil, it takes them for Access and Install, and
	// for Release if its Family is FamilyLocking; a run with latches then has a warning.
	Latches *Latches

	// Commit:

	// Reads selects the read-only optimization: when read-only transactions and participants may
	// finish early or skip Prepare. The default is safe for every protocol; [ReadRule] gives the
	// condition under which each of the others is.
	Reads ReadRule
	// Writes says whether clients may buffer writes until the commit; see [WriteRule].
	Writes WriteRule
	// DropReadOnly enables the read-only optimization of two-phase commit: a participant that
	// only read finishes as soon as it has prepared. It implies ReadsValidated. It is safe only if a
	// write that follows that Prepare is always serialized after the transaction, even while another
	// branch still waits in Prepare. Early lock release violates that; see [ReadRule].
	//
	// Without it, a read-only participant stays prepared until the commit decision. Since such a branch
	// is not logged, a new leader first has the other shards abort every undecided commit that involves
	// its shard.
	DropReadOnly bool
	// Agree merges a branch's vote into sum, which starts at zero, and may return a reason to
	// abort. It must not depend on the order of votes. If nil, votes carry no data.
	Agree func(sum, vote Vote) (Vote, AbortReason)
	// CoordinatorLog makes coordinator-log the default commit protocol.
	CoordinatorLog bool

	// Versions and timestamps:

	// Versioning says how versions are numbered and whether old ones are kept.
	Versioning Versioning
	// Draws says when transactions allocate timestamps.
	Draws Draws
	// AgeByCount makes Txn.FirstTS a [CountedAge], whatever the source of timestamps is.
	AgeByCount bool
	// ClockCommit lets a protocol with commit timestamps run on loosely synchronized clocks, as in
	// Clock-SI. The snapshot is the client's clock reading, operations wait for their node's clock to
	// reach it, and the commit timestamp is the maximum Host.PrepareTS of all branches.
	ClockCommit bool
	// ComputesCommitTS derives the commit timestamp from the rows accessed, as Sundial does. The controller
	// raises Txn.ReadsAt when it grants a read or a write. The client takes the maximum over all branches, or 1,
	// and sends it with the commit request. Prepare, Finish and Recover find it in Txn.CommitTS. Different
	// transactions can have the same one.
	//
	// It excludes Sequenced, VersionByCommit and buffered writes. A protocol that learns the bounds of its writes
	// only in Prepare, as TicToc does, votes with an interval instead; see Agree.
	ComputesCommitTS bool
	// FollowerReads allows --read-path follower, under which declared read-only transactions read an
	// old snapshot at a replica and never reach the controller. Declare it if the protocol uses
	// VersionByCommit, and a transaction may read the commits up to any timestamp without further
	// checks. That holds if commit order is a serial order, but not for SSI.
	//
	// A system that assigns commit timestamps from clocks also gives its controller the method
	//
	//	CommitFloor(atLeast Timestamp) Timestamp
	//
	// It returns at least atLeast, and guarantees a higher commit timestamp to every branch that is
	// asked to prepare afterwards.
	FollowerReads bool

	// Locking:

	// Coarse declares coarse-grained locking. It returns the number of operations on a shard after
	// which a transaction may lock rows that it has not accessed, as with lock escalation. 0 or nil
	// means never.
	Coarse func(p Params) int
	// Polls declares that a waiter learns by a timer that it may proceed. The conformance suite then does not take that
	// for a lost wakeup.
	Polls bool
	// WaitClauses declares that the controller honours Op.Wait and Op.Timeout (NOWAIT, SKIP
	// LOCKED and lock timeouts).
	WaitClauses bool

	// LocksDatabase declares database-level locking; see DatabaseLock.
	LocksDatabase bool

	// Predeclared read/write sets:

	// TellReadOnly sets Txn.ReadOnly for programs that predeclare only reads. A program that is
	// not a Declarer counts as read-write.
	TellReadOnly bool
	// Declares locks the predeclared read/write set before the first operation, in shard and key
	// order, with LockShared and LockExclusive. Rows are returned with their locks. Unless it
	// scans, the program then runs at the client and sends its writes at commit.
	Declares bool
	// Sequenced requests a position in a global order for the predeclared read/write set
	// (Claims) before the first operation; see Sequence and Txn.Place. Every claimed shard is
	// notified when the attempt ends, even if it was not accessed. Unless it is Leaderless, the protocol
	// must have a duration parameter named epoch, the batching interval.
	Sequenced bool
	// Leaderless replaces Raft: each replica of a shard has its own controller, and the client coordinates them. It
	// needs a System with a driver; see commit.ReplicaEnv.
	Leaderless bool
	// NewReplica lets a Sequenced protocol run with a copy of all rows in every region (--full-replication). It then
	// takes the place of New: h is a commit.ReplicaHost, and the result must be a commit.Replica. A copy of calvin
	// with its own controller or executor needs its own NewReplica too; see commit.HasReplica.
	NewReplica func(h Host, p Params) Controller
	// OrdersGlobally declares that such a protocol uses commit.Geography.Ordering, so that --ordering-zone applies.
	OrdersGlobally bool

	original string // see OriginalOf
}

// System holds the parts of a complete transaction system other than its controller. Only
// commit.System implements it.
type System interface {
	// Check reports an incomplete definition.
	Check() error
}

// Under returns the protocol's definition for the given parameters, after applying Adapt. Hosts call it
// before they read any other field.
func (p *Protocol) Under(params Params) *Protocol {
	if p.Adapt == nil {
		return p
	}
	adapted := *p
	p.Adapt(&adapted, params)
	return &adapted
}

// Promised returns the isolation level that the protocol guarantees under params.
func (p *Protocol) Promised(params Params) string {
	if p.PromiseWith == nil {
		return p.Promise
	}
	return p.PromiseWith(params)
}

// PromisedTo returns the isolation level guaranteed to a transaction that requests l.
func (p *Protocol) PromisedTo(l Level, params Params) string {
	if p.Levels == nil || l == DefaultLevel {
		return p.Promised(params)
	}
	return p.Levels(l, params)
}

// Exposes reports whether the protocol allows dirty reads. Its controllers are then Exposers, and
// are told the lock point of programs that can predict it (Foreteller).
func (p *Protocol) Exposes() bool { return p.Versioning == VersionByExposure }

// OnClocks reports whether the protocol is correct with timestamps from loosely synchronized clocks.
func (p *Protocol) OnClocks() bool { return p.ClockCommit || !p.Draws.InOrder() }
