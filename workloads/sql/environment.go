package sql

import (
	"time"

	"github.com/pgplex/pgparser/nodes"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// environment implements evalEnv and subqueryRunner for a running statement.
type environment struct {
	run      *run
	access   *accessor
	reader   *reader
	variable func(name string) (Value, bool) // may be nil
	texts    usage                           // memory of the computed strings
}

func (e *environment) DialectName() string     { return e.run.session.dialect.Identity().Name }
func (e *environment) Semantics() *semantics   { return e.run.semantics }
func (e *environment) Random() *rng.Stream     { return &e.run.session.rand }
func (e *environment) Draw(from counter) int64 { return e.run.session.draw(from) }
func (e *environment) LastInsertID() int64     { return e.run.session.LastInsertID }
func (e *environment) Sleep(d time.Duration)   { think(e.access.store, d) }
func (e *environment) Caveat(text string)      { e.run.caveatIf(true, text) }
func (e *environment) CountText(bytes int)     { e.texts.add("the statement's strings", int64(bytes), 0) }

func (e *environment) Server() serverRules {
	if server := e.run.db.server; server != nil {
		return server.Rules()
	}
	return serverRules{}
}

func (e *environment) StrictMode() bool {
	if e.run.statement == nil {
		return false
	}
	m := e.run.statement.change
	return m != nil && !m.conflict.ignore && (m.tag != "DELETE" || e.Server().StrictDeletes)
}

func (e *environment) Variable(name string) (Value, bool) {
	if e.variable == nil {
		return Value{}, false
	}
	return e.variable(name)
}

func (e *environment) Elapsed(when moment) time.Duration {
	switch s := e.run.session; when {
	case transactionStart:
		return s.transactionTime
	case statementStart:
		return s.statementTime
	default:
		return s.readClock()
	}
}

func (e *environment) AdvisoryLock(key string, mode txnproto.NamedLock, try bool) bool {
	op := e.run.db.locks.op("advisory("+key+")", mode)
	if !try {
		e.access.do(op)
		return true
	}
	op.Wait = txnproto.WaitNot
	refused := e.access.try(op).Refused
	if refused != txnproto.NoReason && refused != txnproto.CannotLock {
		panic(AbortError(refused))
	}
	return refused == txnproto.NoReason
}

func (e *environment) RunSubquery(n nodes.Node, q *query, correlated bool, outer *frame, wanted int, yield func(*frame, []Value) bool) {
	r := e.reader
	if !correlated {
		r.once(n, q, wanted).each(e.run, yield)
		return
	}
	defer r.enter(r.enter(n))
	r.query(q, outer, wanted, yield)
}
