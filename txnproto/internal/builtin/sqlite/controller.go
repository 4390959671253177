package sqlite

import (
	"fmt"
	"strings"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// controller is the lock on one database file.
type controller struct {
	host txnproto.Host
	settings
	branches []txnState       // by Txn.Slot
	open     int              // how many hold a lock
	writer   int              // the slot of who has more than SHARED, or nobody
	last     txnproto.Version // of the newest commit
	undone   int              // commits that have written pages to the log, but no rows
	on       []txnproto.TxnID // for Blocked
}

const nobody = -1

// lock is what a transaction holds. With a write-ahead log nobody needs more than reserved.
type lock uint8

const (
	unlocked  lock = iota
	shared         // it reads
	reserved       // it writes, to its cache; others read on
	pending        // it waits for readers to leave; nobody begins to read
	exclusive      // it writes to the file
)

var lockNames = []string{"UNLOCKED", "SHARED", "RESERVED", "PENDING", "EXCLUSIVE"}

// txnState is what the controller keeps per transaction.
type txnState struct {
	tx       *txnproto.Txn // nil: none
	id       txnproto.TxnID
	held     lock
	snapshot txnproto.Version // the newest commit when it began to read
	undone   int              // the controller's count then
	dirty    bool             // see txnproto.DirtyPages
	prepared bool
	wrote    bool // pages of the file, even if it has undone that since

	op *txnproto.Op // under way; nil: it wants to commit
	busy
	timer event.Timer
	waits bool
}

var (
	_ txnproto.Recoverer = (*controller)(nil)
	_ txnproto.Timed     = (*controller)(nil)
	_ txnproto.Keeper    = (*controller)(nil)
)

func newController(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	// No commit has version 1, and 0 stands for no snapshot.
	return &controller{host: h, settings: settingsOf(p), writer: nobody, last: max(1, txnproto.Version(h.NewestTS()))}
}

func (c *controller) branch(tx *txnproto.Txn) *txnState {
	b := txnproto.BySlot(&c.branches, tx)
	if b.id != tx.ID {
		*b = txnState{tx: tx, id: tx.ID}
	}
	return b
}

// Access gets the lock that op needs.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	b := c.branch(tx)
	b.op, b.busy, b.dirty = op, c.patience(b, op), op.SQL.Has(txnproto.DirtyPages)
	return c.try(b)
}

// wanted is the lock that b needs for what it is about to do.
func (c *controller) wanted(b *txnState) lock {
	if b.op == nil {
		return c.toCommit(b)
	}
	whole := b.op.Database
	if b.before == unlocked && !b.tx.ReadOnly {
		whole = max(whole, c.begin)
	}
	switch {
	case whole == txnproto.DatabaseToCommit && !c.wal && b.held >= reserved: // even if it has changed nothing
		return exclusive
	case whole == txnproto.DatabaseToCommit:
		return c.toCommit(b)
	case whole == txnproto.DatabaseAlone && !c.wal:
		return exclusive
	case whole != txnproto.DatabaseAsNeeded, b.op.Kind != txnproto.Read && b.op.Kind != txnproto.Scan:
		return reserved
	default:
		return shared
	}
}

// toCommit is the lock with which b can commit.
func (c *controller) toCommit(b *txnState) lock {
	switch {
	case !c.wal && (b.wrote || len(b.tx.Puts) > 0):
		return exclusive
	case c.wal && !b.tx.Alone && c.host.Shards() > 1:
		return reserved // what it has read here must not change before it ends elsewhere
	default:
		return b.held
	}
}

// take gives b a lock, or says why it cannot have it now.
func (c *controller) take(b *txnState, want lock) txnproto.AbortReason {
	if b.held >= want {
		return txnproto.NoReason
	}
	if c.writer != nobody && c.writer != b.tx.Slot && (want >= reserved || c.branches[c.writer].held >= pending) {
		return txnproto.NoWait
	}
	if b.held == unlocked {
		b.snapshot, b.undone = c.newest(), c.undone
		c.open++
	} else if want >= reserved && (b.snapshot != c.last || b.undone != c.undone) {
		return txnproto.WriteConflict
	}
	c.host.Stats().Checks++
	b.held = want
	if want >= reserved {
		c.writer = b.tx.Slot
	}
	if want == exclusive && c.open > 1 {
		b.held = pending
		return txnproto.NoWait
	}
	return txnproto.NoReason
}

// newest is the version of the newest commit that can be read. That of the writer may have been
// installed already.
func (c *controller) newest() txnproto.Version {
	if c.writer != nobody {
		if w := &c.branches[c.writer]; w.prepared && len(w.tx.Puts) > 0 {
			return max(c.last, c.host.Store().Get(w.tx.Puts[0].Key).Version)
		}
	}
	return c.last
}

// unlock takes b's lock away.
func (c *controller) unlock(b *txnState) {
	if b.held != unlocked {
		c.open--
	}
	if c.writer == b.tx.Slot {
		c.writer = nobody
	}
	b.held = unlocked
}

// Prepare gets the lock that the commit needs.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	b := c.branch(tx)
	b.op, b.busy = nil, c.patienceToCommit(tx)
	return c.try(b)
}

// stands reports whether what b has read is still all there is, and stays so, where b has only
// read, and at several files. Its locks say so, but with a write-ahead log.
func (c *controller) stands(b *txnState) bool {
	if !c.wal || c.host.Shards() == 1 || len(b.tx.Puts) > 0 {
		return true
	}
	undecided := c.writer != nobody && c.writer != b.tx.Slot && c.branches[c.writer].prepared
	return !undecided && b.snapshot == c.last
}

// Finish unlocks the file.
func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if tx.Slot >= len(c.branches) || c.branches[tx.Slot].id != tx.ID {
		return
	}
	b := &c.branches[tx.Slot]
	if b.waits {
		c.host.Cancel(b.timer)
	}
	if o == txnproto.Committed && len(tx.Puts) > 0 {
		c.last = max(c.last, txnproto.Version(tx.CommitTS))
	} else if o == txnproto.Committed && b.dirty {
		c.undone++
	}
	c.unlock(b)
	*b = txnState{}
}

// Recover locks the file for a commit that was under way.
func (c *controller) Recover(tx *txnproto.Txn) {
	b := c.branch(tx)
	b.prepared = true
	if len(tx.Puts) == 0 {
		return
	}
	if c.writer != nobody {
		panic(fmt.Sprintf("sqlite: %v and %v were both about to commit", tx.ID, c.branches[c.writer].id))
	}
	b.held, c.writer = exclusive, tx.Slot
	c.open++
}

// OldestRead implements txnproto.Keeper.
func (c *controller) OldestRead() txnproto.Version {
	oldest := c.last
	for i := range c.branches {
		if b := &c.branches[i]; b.held != unlocked && b.snapshot != 0 {
			oldest = min(oldest, b.snapshot)
		}
	}
	return oldest
}

// PurgeHorizon tells the host that a search passes no deleted rows. SQLite keeps old pages for its snapshots, and removes
// a row from the current page at once.
func (c *controller) PurgeHorizon() txnproto.Version { return ^txnproto.Version(0) }

// String shows who holds what, for people.
func (c *controller) String() string { return c.Describe(nil) }

// Inspect implements txnproto.Inspector. The modes are those of SQLite's lock on the database file.
func (c *controller) Inspect(s *txnproto.State) {
	for i := range c.branches {
		if t := &c.branches[i]; t.held != unlocked {
			s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeTable, Txn: t.id, Mode: lockNames[t.held]})
		}
	}
}

// Describe implements txnproto.Describer.
func (c *controller) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for i := range c.branches {
		if t := &c.branches[i]; t.held != unlocked {
			fmt.Fprintf(&b, "file: %s %s", n.Txn(t.id), lockNames[t.held])
			if c.wal {
				fmt.Fprintf(&b, ", snapshot %d", t.snapshot)
			}
			b.WriteByte('\n')
		}
	}
	return b.String()
}
