// Package locktable is the lock manager of the protocol 2pl, for a locking protocol of your own. It has row and range
// locks, upgrades, granting policies, deadlock detection across shards, and recovery after a leader change.
//
// A [Table] is a complete controller, which runs strict two-phase locking. Return it from Protocol.New, or embed it in your
// controller and change what differs:
//
//	who waits and who aborts   set Rules.Conflict
//	which locks are taken      override Access, and call Table.Lock
//	when they are released     call Table.Unlock or Table.UnlockReads
//	which waiter is next       register a granting policy in package interleave/txnproto/policy
//
// The table calls Host.Blocked and Host.Resolve, and counts its work as CPU time. It uses the host's timers and messages,
// so your controller cannot have its own.
//
// A protocol that takes all locks in Access and holds them until Prepare should declare what 2pl does, as in the example.
// Otherwise it sends more messages than 2pl. Any other protocol must leave Reads, DropReadOnly and Writes unset.
package locktable

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/userbug"
	"interleave/txnproto"
	_ "interleave/txnproto/internal/builtin/locking" // registers 2pl
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Mode is a lock mode.
type Mode uint8

// The modes, from the weakest to the strongest.
const (
	None Mode = iota // no lock
	S                // shared: conflicts with X
	U                // update: conflicts with U and X, so it admits readers
	X                // exclusive: conflicts with every lock
)

var modes = [...]lockmgr.Mode{None: lockmgr.None, S: lockmgr.S, U: lockmgr.U, X: lockmgr.X}

// Rules say how a table handles conflicts. With the zero value, every request waits, and deadlocks are detected.
type Rules struct {
	// Conflict is called when op of tx must wait, and again whenever it may have a new blocker. It returns a reason to abort
	// tx, or txnproto.NoReason to let it wait. The blockers are the conflicting holders, followed by the conflicting waiters
	// ahead of tx. The slice is valid during the call. Of the table's methods, Conflict may call Waiting and Wound.
	Conflict func(t *Table, tx *txnproto.Txn, op *txnproto.Op, blockers []*txnproto.Txn) txnproto.AbortReason
	// NoDetection saves the cost of deadlock detection, if Conflict prevents deadlocks.
	NoDetection bool
	// OldestFirst sorts each queue by Txn.FirstTS, so that no waiter blocks an older one, as wound-wait wants. Conflict is
	// then not called again for a new blocker that is older. It requires NoDetection, and excludes a granting policy.
	OldestFirst bool
	// LateWrites allows a write to take less than X. Prepare then takes X, and so can wait or abort.
	LateWrites bool
}

// Params returns the parameters of 2pl that apply under r, for Protocol.Params: lock-timeout, queue, victim, detect,
// detect-interval and detect-after.
func (r Rules) Params() []txnproto.Param {
	return slices.DeleteFunc(slices.Clone(txnproto.BuiltinProtocol("2pl").Params), func(d txnproto.Param) bool {
		switch {
		case param.SelectsGranting(d):
			return r.OldestFirst
		case d.Name == "victim", strings.HasPrefix(d.Name, "detect"):
			return r.NoDetection
		default:
			return d.Name != "lock-timeout"
		}
	})
}

// Table holds the locks of one shard. Besides the methods below, it has those of txnproto.Recoverer, Savepointer, Timed,
// Messenger, LockReporter, Describer and Inspector. Recover locks the rows that a prepared transaction has written.
type Table struct {
	strict
	rules      Rules
	locks      *lockmgr.Manager
	lockStrict func(*lockmgr.Txn) bool // takes the locks that 2pl does
	branches   []*branch               // by slot
	inConflict bool                    // Rules.Conflict is running
}

// strict is the controller of 2pl.
type strict interface {
	txnproto.Controller
	txnproto.Recoverer
	txnproto.Savepointer
	txnproto.Timed
	txnproto.Messenger
	txnproto.LockReporter
	txnproto.Describer
	txnproto.Inspector
}

// branch has what a transaction's request needs in order to resume after a wait.
type branch struct {
	ownMode bool // the request is a Lock, in mode
	mode    lockmgr.Mode
	locked  int         // the number of Txn.Puts that Prepare has locked
	write   txnproto.Op // stands for the next of them
}

// New returns the table of h's shard. Those of r.Params that p lacks have their defaults.
func New(h txnproto.Host, p txnproto.Params, r Rules) *Table {
	if r.OldestFirst && !r.NoDetection {
		panic(userbug.Errorf("locktable: deadlock detection cannot search sorted queues: want NoDetection with OldestFirst, or else queue=age"))
	}
	protocol := txnproto.BuiltinProtocol("2pl")
	defs := slices.DeleteFunc(slices.Clone(protocol.Params), func(d txnproto.Param) bool { return r.OldestFirst && param.SelectsGranting(d) })
	p = p.For(r.Params()).For(defs)
	if r.NoDetection {
		p = p.With("detect", "off")
	}
	c := protocol.New(h, p)
	m := c.(interface{ Manager() *lockmgr.Manager }).Manager()
	t := &Table{strict: c.(strict), rules: r, locks: m, lockStrict: m.LockOperation}
	m.LockOperation = t.lockOperation
	if r.Conflict != nil {
		m.Policy = &conflictRule{Policy: m.Policy, table: t}
		m.Table.QuietOvertaking = false
	}
	if r.OldestFirst {
		m.Table.Precedes = func(a, b *lockmgr.Txn) bool {
			return cmp.Or(cmp.Compare(a.Tx.FirstTS, b.Tx.FirstTS), cmp.Compare(a.ID, b.ID)) < 0
		}
	}
	return t
}

// Access locks as 2pl does: in S for a read or a scan, and in X for a write or a read for update.
func (t *Table) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t.enter("Access", tx).ownMode = false
	return t.strict.Access(tx, op)
}

// Lock locks the row of op in a mode, and returns the answer for your Access. A transaction keeps a stronger lock that it
// has. For a scan, Lock locks each row of the range, and the gaps against inserts. A write needs X, except under
// Rules.LateWrites. SQL's table and advisory locks keep their own modes.
func (t *Table) Lock(tx *txnproto.Txn, op *txnproto.Op, mode Mode) txnproto.Answer {
	if mode > X {
		panic(userbug.Errorf("locktable: Lock was called with mode %d: want None, S, U or X", mode))
	}
	if op.Kind.Writes() && mode != X && !t.rules.LateWrites {
		panic(userbug.Errorf("locktable: Lock was called with less than X for the operation %v: want X, or Rules.LateWrites", op.Kind))
	}
	b := t.enter("Lock", tx)
	b.ownMode, b.mode = op.Named == txnproto.NotNamed, modes[mode]
	return t.locks.Run(t.locks.Txn(tx), op)
}

// Prepare votes to commit once tx holds X on every row that it has written. A controller that overrides it must call it.
func (t *Table) Prepare(tx *txnproto.Txn) txnproto.Answer {
	b, own := t.enter("Prepare", tx), t.locks.Txn(tx)
	b.locked, own.Preparing = 0, true
	return t.locks.Run(own, &b.write)
}

// Finish ends tx's wait, and releases its locks. A controller that overrides it must call it.
func (t *Table) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t.refuseInConflict("Finish")
	t.strict.Finish(tx, outcome)
}

// Unlock releases tx's lock on row k, unless tx has written the row. A scan's gaps stay locked. To release a lock right after
// its read, call Unlock from txnproto.OpObserver.Performed.
func (t *Table) Unlock(tx *txnproto.Txn, k txnproto.Key) {
	t.enter("Unlock", tx)
	if own := t.locks.Txn(tx); tx.Put(k) == nil {
		own.DiscardUndo() // a rollback to a savepoint must not restore a released lock
		t.locks.Release.Downgrade(own, k, lockmgr.Lock{Gap: t.locks.Table.Held(own, k).Gap})
		t.locks.Settle()
	}
}

// UnlockReads releases all of tx's locks, including those of its scans, except on the rows that it has written.
func (t *Table) UnlockReads(tx *txnproto.Txn) {
	t.enter("UnlockReads", tx)
	own := t.locks.Txn(tx)
	own.DiscardUndo() // as in Unlock
	t.locks.Release.If(own, func(k txnproto.Key) bool { return tx.Put(k) == nil })
	t.locks.Settle()
}

// Waiting reports whether tx waits for a lock on this shard. It may wait on another, so a rule that depends on Waiting
// still needs deadlock detection.
func (t *Table) Waiting(tx *txnproto.Txn) bool {
	own := t.locks.Lookup(tx)
	return own != nil && own.Waiting()
}

// Wound aborts a blocker, whose locks are released after the current call. A blocker that has prepared is left to
// commit, unless it may still wait on another shard, with buffered or late writes. Its coordinator is then asked to abort it.
func (t *Table) Wound(blocker *txnproto.Txn, reason txnproto.AbortReason) {
	own := t.locks.Lookup(blocker)
	if own == nil || own.Wounded {
		return
	}
	own.Wounded = true
	killed := t.locks.Host.Kill(blocker, reason)
	waitsElsewhere := blocker.Buffered || t.rules.LateWrites && own.Preparing && !blocker.Alone
	if h, ok := t.locks.Host.(txnproto.Wounder); ok && !killed && waitsElsewhere {
		h.Wound(blocker, reason)
	}
}

// enter checks that a method may change tx's locks now, and returns its branch.
func (t *Table) enter(method string, tx *txnproto.Txn) *branch {
	t.refuseInConflict(method)
	if t.Waiting(tx) {
		panic(userbug.Errorf("locktable: %s was called for %v, which waits for a lock: want only Finish until the wait ends", method, tx.ID))
	}
	b := txnproto.BySlot(&t.branches, tx)
	if *b == nil {
		*b = new(branch)
	}
	return *b
}

func (t *Table) refuseInConflict(method string) {
	if t.inConflict {
		panic(userbug.Errorf("locktable: %s was called from Rules.Conflict: want only Waiting or Wound there", method))
	}
}

// lockOperation is the lock manager's LockOperation.
func (t *Table) lockOperation(own *lockmgr.Txn) bool {
	switch b, op := t.branches[own.Slot], own.Op; {
	case op == &b.write:
		return t.lockWrites(own, b)
	case !b.ownMode, b.mode == lockmgr.X && op.Kind.Writes():
		return t.lockStrict(own)
	case b.mode == lockmgr.None:
		return true
	case op.Kind == txnproto.Scan:
		return lockmgr.NextKeyLocking{Locks: t.locks}.LockRange(own, b.mode, nil)
	default:
		return t.locks.Lock(own, op.Key, lockmgr.Lock{Row: b.mode})
	}
}

// lockWrites takes the locks of 2pl for the write set. Those that are held already cost nothing.
func (t *Table) lockWrites(own *lockmgr.Txn, b *branch) bool {
	for ; b.locked < len(own.Tx.Puts); b.locked++ {
		put := &own.Tx.Puts[b.locked]
		// All shards prepare at once, so edge chasing must know that the transaction may wait on several.
		b.write = txnproto.Op{Kind: txnproto.Write, Key: put.Key, Beside: !own.Tx.Alone}
		if put.Deleted {
			b.write.Kind = txnproto.Delete
		}
		if !t.lockStrict(own) {
			return false
		}
	}
	return true
}

// conflictRule applies Rules.Conflict before the deadlock policy of 2pl.
type conflictRule struct {
	lockmgr.Policy
	table    *Table
	blockers []*txnproto.Txn
}

func (c *conflictRule) OnConflict(r *lockmgr.Request) txnproto.AbortReason {
	c.blockers = c.blockers[:0]
	for _, b := range c.table.locks.WaitsFor.Blockers(r) {
		// A holder that awaits an upgrade can block in both roles.
		upgrades := b.Waiting() && b.Wait.Request.Held != lockmgr.Lock{}
		if !upgrades || !slices.Contains(c.blockers, b.Tx) {
			c.blockers = append(c.blockers, b.Tx)
		}
	}
	c.table.inConflict = true
	reason := c.table.rules.Conflict(c.table, r.Txn.Tx, r.Txn.Op, c.blockers)
	c.table.inConflict = false
	return reason
}

func (c *conflictRule) OnNewBlocker(t *lockmgr.Txn) {
	if reason := c.OnConflict(t.Wait.Request); reason != txnproto.NoReason {
		c.table.locks.Abort(t, reason)
	} else {
		c.Policy.OnNewBlocker(t)
	}
}
