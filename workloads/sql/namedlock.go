package sql

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// Table and advisory locks are locks on keys beyond all tables and indexes. The protocol's lock table
// therefore finds deadlocks between them and row locks.
const namedKeys = txnproto.Key(mostRanges) << placeBits

// namedLocks is what the sessions of a database share about these locks.
type namedLocks struct {
	keys  map[string]txnproto.Key
	names []string // by key
	// weakest holds, for the tables named in any LOCK TABLE, the weakest mode of an ordinary statement
	// that conflicts with it. Other locks could never block, and are not taken.
	weakest map[*table]txnproto.NamedLock
}

// key returns the key of a lock, given its name for display.
func (n *namedLocks) key(name string) txnproto.Key {
	k, ok := n.keys[name]
	if !ok {
		if n.keys == nil {
			n.keys = map[string]txnproto.Key{}
		}
		k = namedKeys + txnproto.Key(len(n.names))
		n.keys[name], n.names = k, append(n.names, name)
	}
	return k
}

func (n *namedLocks) name(k txnproto.Key) (string, bool) {
	if k < namedKeys || k-namedKeys >= txnproto.Key(len(n.names)) {
		return "", false
	}
	return n.names[k-namedKeys], true
}

func (n *namedLocks) op(name string, mode txnproto.NamedLock) txnproto.Op {
	return txnproto.Op{Kind: txnproto.LockShared, LockOnly: true, Named: mode, Key: n.key(name)}
}

// TakesNamedLock reports whether the statement is LOCK TABLE or takes an advisory lock. Only the
// protocol postgres runs these.
func (s *execStatement) TakesNamedLock() bool { return s.namedLock != "" }

// namedLockRefusal returns the refusal of a statement whose lock the protocol lacks, or nil.
func (s *execStatement) namedLockRefusal(p *txnproto.Protocol, server execDialect) *Error {
	if s.TakesNamedLock() && p != nil && !rulesOf(server).NamedLocks {
		word, _, _ := strings.Cut(s.namedLock, " ")
		return refusal(find(s.Text, word), "under a protocol other than postgres, "+s.namedLock)
	}
	return nil
}

// tableLock is the lock that a query or write takes on a table: ACCESS SHARE, ROW SHARE or ROW
// EXCLUSIVE. Each conflicts with all that the previous one does.
type tableLock struct {
	table *table
	mode  txnproto.NamedLock
}

// uses records that the statement locks t.
func (c *queryCompiler) uses(t *table, mode txnproto.NamedLock) {
	if c.prepared == nil {
		return
	}
	tables := &c.prepared.tables
	if at := slices.IndexFunc(*tables, func(l tableLock) bool { return l.table == t }); at >= 0 {
		(*tables)[at].mode = max((*tables)[at].mode, mode)
		return
	}
	*tables = append(*tables, tableLock{t, mode})
}

// weakestConflict maps a mode of LOCK TABLE to the weakest tableLock that conflicts with it.
var weakestConflict = map[txnproto.NamedLock]txnproto.NamedLock{
	txnproto.Share: txnproto.RowExclusive, txnproto.ShareRowExclusive: txnproto.RowExclusive,
	txnproto.Exclusive: txnproto.RowShare, txnproto.AccessExclusive: txnproto.AccessShare,
}

func (c *commandCompiler) lockTables(s *execStatement, n *nodes.LockStmt) {
	mode, locks := txnproto.NamedLock(n.Mode), &c.db.locks // the grammar numbers the modes alike
	var tables []*table
	for _, item := range n.Relations.Items {
		c.check.checkRelation(item.(*nodes.RangeVar))
		t := c.lookup.tableNamed(item.(*nodes.RangeVar))
		tables = append(tables, t)
		if weakest, ok := weakestConflict[mode]; ok {
			if locks.weakest == nil {
				locks.weakest = map[*table]txnproto.NamedLock{}
			}
			locks.weakest[t] = min(weakest, cmp.Or(locks.weakest[t], weakest))
		}
	}
	s.tag, s.namedLock = lockTableTag, lockTableTag
	s.do = func(r *executor) {
		if !r.run.session.Open() {
			raise(NoTransaction, "LOCK TABLE can only be used in transaction blocks")
		}
		for _, t := range tables {
			op := locks.op("table "+t.name, mode)
			if op.Newest = true; n.Nowait {
				op.Wait = txnproto.WaitNot
			}
			if refused := r.access.try(op).Refused; refused == txnproto.CannotLock {
				raise(LockNotAvailable, "could not obtain lock on relation %q", t.name)
			} else if refused != txnproto.NoReason {
				panic(AbortError(refused))
			}
		}
	}
}

const lockTableTag = "LOCK TABLE"

// tableLockStore is the store of a statement in a script with LOCK TABLE. It locks the tables that
// foreign keys lead to as the statement reaches them.
type tableLockStore struct {
	storeWrapper
	run  *run
	held map[*table]txnproto.NamedLock
}

// lockStatementTables takes the locks of the tables that the statement names, and wraps its store.
func (en *pgEngine) lockStatementTables(st *execStatement) {
	s := &tableLockStore{storeWrapper{en.access.store}, en.run, map[*table]txnproto.NamedLock{}}
	for _, l := range st.tables {
		s.lock(l.table, l.mode)
	}
	en.access.store = s
}

func (s *tableLockStore) lock(t *table, mode txnproto.NamedLock) {
	locks := &s.run.db.locks
	if weakest, ok := locks.weakest[t]; !ok || mode < weakest || mode <= s.held[t] {
		return
	}
	s.held[t] = mode
	op := locks.op("table "+t.name, mode)
	s.run.session.settings.timeouts.apply(&op)
	if refused := s.Store.Try(op).Refused; refused != txnproto.NoReason {
		panic(AbortError(refused))
	}
}

// Try implements Store.
func (s *tableLockStore) Try(op txnproto.Op) *txnproto.Result {
	if op.Named == txnproto.NotNamed && (op.Newest || op.Kind.Writes()) {
		mode := txnproto.RowShare // PostgreSQL checks a foreign key with SELECT FOR KEY SHARE
		if op.Kind.Writes() {
			mode = txnproto.RowExclusive
		}
		s.lock(s.run.db.ranges[op.Key>>placeBits].table, mode)
	}
	return s.Store.Try(op)
}

// advisoryLock compiles pg_advisory_xact_lock and its try and shared variants.
func (eb *builder) advisoryLock(name string, args []*expression) *expression {
	eb.refuseIf(eb.advisory == nil, name, "function "+name+" in this context")
	eb.advisory.function = name
	eb.advisory.count++
	mode, tries, kind, keyType := txnproto.AdvisoryExclusive, strings.HasPrefix(name, "pg_try"), Text, types["int8"]
	if strings.HasSuffix(name, "_shared") {
		mode = txnproto.AdvisoryShared
	}
	if tries {
		kind = Bool
	}
	if len(args) == 2 { // a key space of its own
		keyType = types["int4"]
	}
	for _, a := range args {
		eb.refuseIf(a.kind != Int && a.kind != Null && !a.literal, name, "an advisory key of type "+a.kind.String())
	}
	return eb.strict(name, kind, args, func(f *frame, v []Value) Value {
		key := keyType.take(v[0]).String()
		if len(v) == 2 {
			key += ", " + keyType.take(v[1]).String()
		}
		granted := f.run.AdvisoryLock(key, mode, tries)
		if !tries {
			return TextValue("")
		}
		return BoolValue(granted)
	})
}

// sessionLock refuses the locks that outlive a transaction.
func (eb *builder) sessionLock(name string, _ []*expression) *expression {
	eb.beyond(name, "the session-level lock function "+name)
	return nil
}

// hashtext stands in for PostgreSQL's function, which commonly turns a name into an advisory key.
func (eb *builder) hashtext(name string, args []*expression) *expression {
	eb.refuseIf(args[0].kind != Text && args[0].kind != Null, name, "function hashtext on "+args[0].kind.String())
	eb.caveat(onAll, "hashtext returns other numbers than PostgreSQL's")
	return eb.strict(name, Int, args, func(_ *frame, v []Value) Value {
		return IntValue(int64(int32(rng.Seed(0).Key(v[0].String()))))
	})
}
