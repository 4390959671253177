package txnproto

// Controller is one shard's concurrency control. The host calls it serially from the event
// loop, never from within a Host method.
//
// For each branch, the host calls Access once per operation, Prepare once if the client
// commits, and Finish once. While a branch waits, the only call it can receive is Finish,
// because its client, another shard or Host.Kill may abort it. An Abort answer, returned or
// resolved, is followed by Finish with Aborted.
//
// A branch recovered by a new leader starts out prepared; see Recoverer. A branch may
// receive only Finish with Aborted, if its attempt ends while its first operation waits
// for a CPU, or under Protocol.Sequenced before it accesses the keys that it has declared.
type Controller interface {
	// Access decides whether tx may execute op. After returning Waiting, the controller must
	// call Host.Resolve for tx exactly once, unless Finish comes first. On Granted, the host
	// reads the latest committed version (or the branch's own write) and buffers writes in
	// tx.Puts.
	//
	// op is valid until it is answered. It is a read, write or scan. Protocol.Declares adds the kinds
	// LockShared and LockExclusive, and Protocol.Sequenced adds Sequence.
	Access(tx *Txn, op *Op) Answer
	// Prepare validates tx and answers as Access does. Granted is a vote to commit, after which
	// the controller can no longer kill the branch.
	//
	// The host may install tx.Puts at any time after that, and does not call the controller when it
	// does. Other branches can then read them, and Host.Store has them, before Finish is called for tx.
	// Until that call, make conflicting operations wait or abort, or take the version that they read from
	// Host.Store or [OpObserver]. State that Finish updates may still describe the previous version.
	Prepare(tx *Txn) Answer
	// Finish releases everything tx holds or waits for. On Committed, its writes are already
	// installed, and may have been read; see Prepare. With Protocol.DropReadOnly, a read-only branch
	// finishes as Committed as soon as it has prepared, whatever the outcome of the transaction.
	// Protocol.Reads can let it do so too, or finish without Prepare.
	Finish(tx *Txn, outcome Outcome)
}

// Recoverer restores in-doubt transactions after a leader change. Nearly every controller
// must implement it to preserve isolation across failures.
//
// Before any other call, the new leader calls Recover for each prepared branch, in log
// order. The controller must reacquire whatever protects tx.Puts, such as write locks. The
// read set needs no protection: tx is either already decided or will abort. The host aborts
// branches that had not prepared.
type Recoverer interface {
	Recover(tx *Txn)
}

// Outcome says whether an attempt committed or aborted.
type Outcome uint8

// The outcomes.
const (
	Undecided Outcome = iota
	Committed
	Aborted
)

// String returns the outcome's name.
func (o Outcome) String() string {
	switch o {
	case Undecided:
		return "undecided"
	case Committed:
		return "committed"
	case Aborted:
		return "aborted"
	default:
		panic("txnproto: unknown outcome")
	}
}
