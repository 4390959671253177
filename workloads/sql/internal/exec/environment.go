package exec

import (
	"time"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// environment implements expr.Env for a running statement, and runs its subqueries.
type environment struct {
	run      *Run
	access   *Accessor
	reader   *Reader
	variable func(name string) (value.Value, bool) // may be nil
	texts    rowstore.Usage                        // the memory used by computed strings
}

func (e *environment) DialectName() string { return e.run.Session.Dialect.Identity().Name }

func (e *environment) Semantics() *expr.Semantics { return e.run.semantics }

func (e *environment) Random() *rng.Stream { return &e.run.Session.rand }

func (e *environment) Draw(from expr.Counter) int64 { return e.run.Session.NextValue(from) }

func (e *environment) LastInsertID() int64 { return e.run.Session.LastInsertID }

func (e *environment) Sleep(d time.Duration) { rowstore.Think(e.access.Store, d) }

func (e *environment) Caveat(text string) { e.run.CaveatIf(true, text) }

func (e *environment) CountText(bytes int) { e.texts.Add("the statement's strings", int64(bytes), 0) }

func (e *environment) Server() expr.ServerRules {
	if server := e.run.DB.Server; server != nil {
		return server.Rules()
	}
	return expr.ServerRules{}
}

func (e *environment) StrictMode() bool {
	if e.run.Statement == nil {
		return false
	}
	m := e.run.Statement.Write
	return m != nil && !m.Conflict.Ignore && (m.Tag != "DELETE" || e.Server().StrictDeletes)
}

func (e *environment) Variable(name string) (value.Value, bool) {
	if e.variable == nil {
		return value.Value{}, false
	}
	return e.variable(name)
}

func (e *environment) Elapsed(when expr.Moment) time.Duration {
	switch s := e.run.Session; when {
	case expr.TransactionStart:
		return s.transactionTime
	case expr.StatementStart:
		return s.statementTime
	default:
		return s.readClock()
	}
}

func (e *environment) AdvisoryLock(key string, mode txnproto.NamedLock, try bool) bool {
	op := e.run.DB.Locks.Op("advisory("+key+")", mode)
	if !try {
		e.access.Do(op)
		return true
	}
	op.Wait = txnproto.WaitNot
	refused := e.access.Try(op).Refused
	if refused != txnproto.NoReason && refused != txnproto.CannotLock {
		panic(diag.AbortError(refused))
	}
	return refused == txnproto.NoReason
}

func (e *environment) RunSubquery(n nodes.Node, q *plan.Query, correlated bool, outer *expr.Frame, wanted int, yield func(*expr.Frame, []value.Value) bool) {
	r := e.reader
	if !correlated {
		r.RunOnce(n, q, wanted).Each(e.run, yield)
		return
	}
	defer r.enter(r.enter(n))
	r.Query(q, outer, wanted, yield)
}
