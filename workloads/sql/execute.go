package sql

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto"
)

// work runs a statement that reads or writes, or defines.
func (s *execSession) work(r *executor, st *execStatement, a *Answer) {
	undo := s.open && s.options.KeepsTransaction && st.change != nil
	if undo {
		r.access.store.Savepoint(savepointOfStatement)
	}

	if s.open && (!s.worked || s.onlyLocked) && st.Verb == Works && len(st.tables) == 0 && st.tag != lockTableTag && r.run.engine.HasTransactionSnapshot() {
		a.Err = r.access.alone(txnproto.Op{Kind: txnproto.Read}) // any query takes it, even one that reads no row
	}
	if a.Err == nil {
		r.execute(st, a)
	}
	if a.Err == nil {
		s.LastInsertID = cmp.Or(r.run.firstInsertID, s.LastInsertID)
	}
	if !s.open && a.Err == nil {
		a.Err = r.access.lockToCommit()
	}
	if st.Verb == Works {
		s.onlyLocked = st.tag == lockTableTag && (s.onlyLocked || !s.worked)
		s.worked = true
	}
	if a.Err != nil {
		a.Rows, a.Tag = nil, ""
		if undo {
			r.access.store.RollbackTo(savepointOfStatement)
		}
	}
	if s.open || st.Verb == Sets {
		return
	}
	s.over()
	if a.Ends = Commit; a.Err != nil {
		a.Ends = Rollback
	}
}

func (x *executor) execute(st *execStatement, a *Answer) {
	defer catch(&a.Err)
	if x.run.writes = st.writes(); x.run.writes && x.run.session.readOnly {
		raise(ReadOnlyTransaction, "cannot execute %s in a read-only transaction", strings.Fields(st.tag)[0])
	}
	defer x.run.engine.EndStatement()
	defer func(plain Store) { x.access.store = plain }(x.access.store)
	x.run.engine.BeginStatement()
	if x.run.writes && slices.ContainsFunc(st.scans, func(s tableScan) bool { return s.owner != nil }) {
		x.access.store = &visibilityStore{storeWrapper: storeWrapper{x.access.store}, reader: &x.reader, scans: st.scans}
	}
	n := 0
	switch {
	case st.do != nil:
		if st.do(x); st.row != nil {
			a.Rows = [][]Value{st.row}
		}
		x.keys.enforcePending()
		return
	case st.define != nil:
		if !x.access.isInitial() {
			panic(concurrentDDL(st))
		}
		st.define()
		return
	case st.query != nil:
		x.reader.query(st.query, nil, 0, func(f *frame, row []Value) bool {
			x.run.result.hold(f, row)
			a.Rows = append(a.Rows, row)
			return true
		})
		n = len(a.Rows)
	default:
		a.Rows, n = x.writer.apply(st.change)
	}
	x.reader.finishWith(st)
	x.keys.enforcePending()
	a.Tag += " " + strconv.Itoa(n)
}

// apply runs a write, and returns the rows of RETURNING and the number of rows affected.
func (w *writer) apply(m *changing) ([][]Value, int) {
	switch m.tag {
	case "UPDATE":
		return w.run.engine.Update(m)
	case "DELETE":
		return w.run.engine.Delete(m)
	default:
		return w.insert(m)
	}
}

// draw returns the next number of a sequence. Numbers are not given back, and a transaction that
// is run again has those that it had.
func (s *execSession) draw(q counter) int64 {
	if s.readOnly {
		raise(ReadOnlyTransaction, "cannot execute nextval() in a read-only transaction")
	}
	if s.drawn < len(*s.draws) && (*s.draws)[s.drawn].from == q {
		s.drawn++
		return (*s.draws)[s.drawn-1].n
	}
	n := q.Next()
	*s.draws = append((*s.draws)[:s.drawn], drawn{q, n})
	s.drawn++
	return n
}
