package sql

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// executor runs one statement. It owns the components that do so, and is reused for later statements.
type executor struct {
	run    run
	access accessor
	reader reader
	writer writer
	keys   keyEnforcer

	env     environment
	generic genericEngine
	spare   any // a server's engine from an earlier statement; see reuseEngine
	answer  Answer
}

// start resets x for a statement. st is nil if x only evaluates constraints.
func (x *executor) start(s *execSession, store Store, st *execStatement, variable func(string) (Value, bool)) {
	db, r := s.db, &x.run
	_, isFinal := store.(*final)
	x.run = run{
		session: s, db: db, statement: st, rules: s.dialect.ExecutionRules(), semantics: s.dialect.Semantics(), env: &x.env,
		simulated: !isFinal && store != Store(&db.rows),
	}
	x.access = accessor{run: r, db: db, store: store}
	x.reader = reader{run: r, db: db, access: &x.access, writer: &x.writer}
	x.writer = writer{run: r, db: db, access: &x.access, reader: &x.reader, keys: &x.keys}
	x.keys = keyEnforcer{run: r, db: db, access: &x.access, writer: &x.writer}
	x.env = environment{run: r, access: &x.access, reader: &x.reader, variable: variable}
	x.generic = genericEngine{run: r, db: db, access: &x.access, reader: &x.reader, writer: &x.writer, keys: &x.keys}

	// The setup statements run in the default dialect, but need the engine of the schema's.
	if r.engine = s.dialect.Engine(x); r.engine == nil {
		r.engine = db.schemaDialect.Engine(x)
	}
	if r.engine == nil {
		r.engine = &x.generic
	}
}

// reuseEngine returns memory for the engine of x's statement. The caller must overwrite all of it.
func reuseEngine[T any](x *executor) *T {
	e, ok := x.spare.(*T)
	if !ok {
		e = new(T)
		x.spare = e
	}
	return e
}

// run is the context of a running statement, which all components of its executor share.
type run struct {
	session   *execSession
	db        *execDatabase
	statement *execStatement // nil outside execSession.Run
	rules     *execRules     // of the session's dialect
	semantics *semantics     // of the session's dialect
	engine    engine
	env       evalEnv

	simulated     bool     // it belongs to a simulated transaction, not to the schema or a check of the final state
	writes        bool     // it is or contains a write
	examined      int64    // rows so far
	result        heldRows // memory of the result
	site          lockSite // the part that is locking rows in a plan-dependent order, or nil
	firstInsertID int64    // the first value that AUTO_INCREMENT has generated, or 0
}

// newFrame returns an empty frame for a query of that many relations.
func (r *run) newFrame(parts int, around *frame) *frame { return newFrame(r.env, parts, around) }

// accessor sends a statement's operations to the store, and reads key ranges in batches.
type accessor struct {
	run     *run
	db      *execDatabase
	store   Store
	newest  bool        // reads see the latest committed versions instead of the snapshot
	scanned int64       // rows that the latest range scan returned
	op      txnproto.Op // being sent; a local variable would escape to the heap through the engine
}

// isInitial reports whether the statement runs directly on the initial rows.
func (a *accessor) isInitial() bool { return a.store == Store(&a.db.rows) }

// reader runs queries.
type reader struct {
	run    *run
	db     *execDatabase
	access *accessor
	writer *writer // for data-modifying WITH queries

	results map[nodes.Node]*cachedRows // of the uncorrelated subqueries and WITH queries
	part    nodes.Node                 // the WITH query or subquery that is running, or nil for the statement itself
}

// writer runs INSERT, UPDATE and DELETE, and maintains the indexes.
type writer struct {
	run    *run
	db     *execDatabase
	access *accessor
	reader *reader
	keys   *keyEnforcer

	stored   usage                 // memory of the row versions written
	inserted bool                  // the statement has inserted a row
	upserted map[txnproto.Key]bool // the rows that ON CONFLICT DO UPDATE has written
}

// keyEnforcer checks foreign keys and runs their referential actions.
type keyEnforcer struct {
	run    *run
	db     *execDatabase
	access *accessor
	writer *writer

	pending  []keyEvent // due at the end of the statement
	cascaded bool       // a referential action has written a row
	depth    int        // of nested referential actions
}
