package exec

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Executor runs one statement. It owns the components that do so, and is reused for later statements.
type Executor struct {
	Run    Run
	Access Accessor
	Reader Reader
	Writer Writer
	Keys   KeyEnforcer

	env     environment
	Generic Generic
	spare   any // a server's engine from an earlier statement; see ReuseEngine
	answer  Answer
}

// start resets x for a statement. st is nil if x only evaluates constraints.
func (x *Executor) start(s *Session, store rowstore.Store, st *Statement, variable func(string) (value.Value, bool)) {
	db, r := s.db, &x.Run
	_, isFinal := store.(*catalog.FinalStore)
	x.Run = Run{
		Session: s, DB: db, Statement: st, Rules: s.Dialect.ExecutionRules(), semantics: s.Dialect.Semantics(), env: &x.env,
		Simulated: !isFinal && store != rowstore.Store(&db.Rows),
	}
	x.Access = Accessor{run: r, db: db, Store: store}
	x.Reader = Reader{run: r, db: db, access: &x.Access, writer: &x.Writer}
	x.Writer = Writer{run: r, db: db, access: &x.Access, reader: &x.Reader, keys: &x.Keys}
	x.Keys = KeyEnforcer{run: r, db: db, access: &x.Access, writer: &x.Writer}
	x.env = environment{run: r, access: &x.Access, reader: &x.Reader, variable: variable}
	x.Generic = Generic{Run: r, DB: db, Access: &x.Access, Reader: &x.Reader, Writer: &x.Writer, Keys: &x.Keys}

	// Setup statements run in the default dialect, but need the engine of the schema's dialect.
	if r.engine = s.Dialect.Engine(x); r.engine == nil {
		r.engine = db.SchemaDialect.Engine(x)
	}
	if r.engine == nil {
		r.engine = &x.Generic
	}
}

// ReuseEngine returns a T for use as the engine of x's statement. To avoid an allocation, it reuses the T of an
// earlier statement if there is one, so the caller must overwrite every field.
func ReuseEngine[T any](x *Executor) *T {
	e, ok := x.spare.(*T)
	if !ok {
		e = new(T)
		x.spare = e
	}
	return e
}

// runInTransaction runs a statement other than transaction control. Outside a transaction block, it also ends
// the statement's own transaction.
func (s *Session) runInTransaction(x *Executor, st *Statement, a *Answer) {
	undo := s.open && s.Options.KeepsTransaction && st.Write != nil
	if undo {
		x.Access.Store.Savepoint(statementSavepoint)
	}

	onlyLocks := st.Tag == LockTableTag || st.Tag == SetConstraintsTag
	if s.open && (!s.hasRun || s.onlyLocked) && st.Verb == Works && len(st.Tables) == 0 && !onlyLocks && x.Run.engine.HasTransactionSnapshot() {
		a.Err = x.Access.doAlone(txnproto.Op{Kind: txnproto.Read}) // any query takes the snapshot, even one that reads no table
	}
	if a.Err == nil {
		x.execute(st, a)
	}
	if a.Err == nil {
		s.LastInsertID = cmp.Or(x.Run.FirstInsertID, s.LastInsertID)
	}
	if !s.open && a.Err == nil {
		a.Err = x.Access.lockToCommit()
	}
	if st.Verb == Works {
		s.onlyLocked = onlyLocks && (s.onlyLocked || !s.hasRun)
		s.hasRun = true
	}
	if a.Err != nil {
		a.Rows, a.Tag = nil, ""
		if undo {
			x.Access.Store.RollbackTo(statementSavepoint)
		}
	}
	if s.open || st.Verb == Sets {
		return
	}
	s.endTransaction()
	if a.Ends = Commit; a.Err != nil {
		a.Ends = Rollback
	}
}

func (x *Executor) execute(st *Statement, a *Answer) {
	defer diag.Catch(&a.Err)
	if x.Run.Writes = st.writes(); x.Run.Writes && x.Run.Session.readOnly {
		diag.Raise(diag.ReadOnlyTransaction, "cannot execute %s in a read-only transaction", strings.Fields(st.Tag)[0])
	}
	defer x.Run.engine.EndStatement()
	defer func(plain rowstore.Store) { x.Access.Store = plain }(x.Access.Store)
	x.Run.engine.BeginStatement()
	if x.Run.Writes && slices.ContainsFunc(st.Scans, func(s plan.TableScan) bool { return s.Owner != nil }) {
		x.Access.Store = &visibilityStore{StoreWrapper: rowstore.StoreWrapper{Store: x.Access.Store}, reader: &x.Reader, scans: st.Scans}
	}
	n := 0
	switch {
	case st.Command != nil:
		if st.Command(x); st.Row != nil {
			a.Rows = [][]value.Value{st.Row}
		}
		x.Keys.enforcePending()
		return
	case st.Define != nil:
		if !x.Access.isInitial() {
			panic(ConcurrentDDL(st))
		}
		st.Define()
		return
	case st.Query != nil:
		x.Reader.Query(st.Query, nil, 0, func(f *expr.Frame, row []value.Value) bool {
			x.Run.result.hold(f, row)
			a.Rows = append(a.Rows, row)
			return true
		})
		n = len(a.Rows)
	default:
		a.Rows, n = x.Writer.apply(st.Write)
	}
	x.Reader.finishWith(st)
	x.Keys.enforcePending()
	a.Tag += " " + strconv.Itoa(n)
}

// apply runs a write, and returns the rows of RETURNING and the number of rows affected.
func (w *Writer) apply(m *plan.Write) ([][]value.Value, int) {
	switch m.Tag {
	case "UPDATE":
		return w.run.engine.Update(m)
	case "DELETE":
		return w.run.engine.Delete(m)
	default:
		return w.Insert(m)
	}
}
