package sql

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/txnproto"
)

// conflict is what on conflict says.
type conflict struct {
	skip  bool
	index *index // the one that is meant; nil: any
	// On conflict do update: the row that is there is part 0, the one that was to come part 1.
	columns []int
	values  []*expression
	where   *expression
}

func (c *compiler) insert(n *nodes.InsertStmt) *changing {
	if n.WithClause != nil {
		c.beyond("with", "WITH")
	}
	t := c.tableNamed(n.Relation)
	m := &changing{table: t}
	if n.Cols != nil {
		for _, i := range n.Cols.Items {
			m.columns = append(m.columns, c.columnsNamed(t, []string{i.(*nodes.ResTarget).Name})...)
		}
	} else {
		for i := range t.columns {
			m.columns = append(m.columns, i)
		}
	}
	width := len(m.columns)
	s, _ := n.SelectStmt.(*nodes.SelectStmt)
	switch {
	case s == nil: // default values
		m.rows, m.columns, width = [][]*expression{{}}, nil, 0
	case s.ValuesLists != nil:
		for _, l := range s.ValuesLists.Items {
			var row []*expression
			for _, v := range l.(*nodes.List).Items {
				if _, ok := v.(*nodes.SetToDefault); ok {
					row = append(row, nil)
				} else {
					row = append(row, c.expression(v))
				}
			}
			if len(m.rows) > 0 && len(row) != width {
				c.fail(SyntaxError, "values", "VALUES lists must all be the same length")
			}
			width = len(row)
			m.rows = append(m.rows, row)
		}
	default:
		inner := &compiler{Source: c.Source, db: c.db, scope: &scope{}}
		m.query, _ = inner.query(s)
		width = len(m.query.output)
		m.made = c.db.generate(m)
	}
	switch {
	case width > len(m.columns):
		c.fail(SyntaxError, t.name, "INSERT has more expressions than target columns")
	case width < len(m.columns) && n.Cols != nil:
		c.fail(SyntaxError, t.name, "INSERT has more target columns than expressions")
	}
	m.columns = m.columns[:width]
	c.addTable(n.Relation)
	if n.OnConflictClause != nil {
		c.onConflict(m, n.OnConflictClause)
	}
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

func (c *compiler) onConflict(m *changing, n *nodes.OnConflictClause) {
	m.conflict.skip = true
	if n.Infer != nil {
		var columns []int
		if n.Infer.IndexElems != nil {
			for _, i := range n.Infer.IndexElems.Items {
				columns = append(columns, c.columnsNamed(m.table, []string{i.(*nodes.IndexElem).Name})...)
			}
		}
		slices.Sort(columns)
		for _, x := range append([]*index{&m.table.key}, m.table.indexes...) {
			own := slices.Sorted(slices.Values(x.columns))
			if x.unique && len(own) > 0 && (slices.Equal(own, columns) || n.Infer.Conname != "" && x.name == n.Infer.Conname) {
				m.conflict.index = x
				break
			}
		}
		if m.conflict.index == nil {
			c.fail(InvalidConflict, "conflict", "there is no unique or exclusion constraint matching the ON CONFLICT specification")
		}
	}
	if n.Action == parser.ONCONFLICT_NOTHING {
		return
	}
	m.conflict.skip = false
	if m.conflict.index == nil {
		c.fail(SyntaxError, "conflict", "ON CONFLICT DO UPDATE requires inference specification or constraint name")
	}
	before := c.scope
	there := before.parts[0]
	c.scope = &scope{parts: []*part{there, {name: "excluded", table: there.table, columns: there.columns}}}
	m.conflict.columns, m.conflict.values = c.assignments(m.table, n.TargetList)
	if n.WhereClause != nil {
		m.conflict.where = c.condition(n.WhereClause)
	}
	c.scope = before
}

func (r *running) insert(m *changing) (rows [][]Value, n int) {
	if m.made != nil {
		if n, ok := r.insertMade(m.made); ok {
			return nil, n
		}
	}
	add := func(given []Value, isFallback func(int) bool) {
		f := newFrame(r, 2, nil)
		row := make([]Value, len(m.table.columns))
		for at := range row {
			i := slices.Index(m.columns, at)
			if i < 0 || isFallback(i) {
				row[at] = r.fallback(m.table, at, f)
			} else {
				row[at] = m.table.columns[at].typ.take(given[i])
			}
		}
		if r.add(m, f, row) {
			m.returned(f, f.rows[0], &rows)
			n++
		}
	}
	if m.rows == nil {
		var all [][]Value // what is inserted must not be selected again
		r.query(m.query, nil, 0, func(f *frame, row []Value) bool {
			r.result.hold(f, row)
			all = append(all, row)
			return true
		})
		for _, row := range all {
			add(row, func(int) bool { return false })
		}
		return rows, n
	}
	for _, l := range m.rows {
		f := newFrame(r, 1, nil)
		given := make([]Value, len(l))
		for i, e := range l {
			if e != nil {
				given[i] = e.eval(f)
			}
		}
		add(given, func(i int) bool { return l[i] == nil })
	}
	return rows, n
}

// maxUpsertTries bounds how often an upsert restarts because the conflicting row has disappeared.
const maxUpsertTries = 100

// add inserts a row or applies ON CONFLICT. It reports whether it wrote a row, which is then in f.
func (r *running) add(m *changing, f *frame, row []Value) bool {
	t := m.table
	r.assignRowid(t, row)
	r.check(t, row)
	f.rows[0] = row
	for range maxUpsertTries {
		key, inserted := r.tryInsert(t, row, &m.conflict)
		if inserted {
			r.checkParents(t, key, nil, row)
			r.noteUpsert(m, key)
			return true
		}
		if m.conflict.skip {
			return false
		}
		if r.upserted[key] {
			raise(CardinalityWrong, "ON CONFLICT DO UPDATE command cannot affect row a second time")
		}
		old := r.lockNewest(key, t.updateStrength(m.conflict.columns))
		if !old.Exists {
			continue
		}
		if values := r.db.columnsOf(t, &old); !differ(values, row, m.conflict.index.columns) {
			f.rows[0], f.rows[1], f.found[0] = values, row, foundAt(&old, true)
			return r.updateConflicting(m, f)
		}
	}
	panic(AbortError(txnproto.WriteConflict))
}

// arbitrates reports whether ON CONFLICT handles duplicates in x.
func (c *conflict) arbitrates(x *index) bool { return c.index == x || c.skip && c.index == nil }

// tryInsert returns the key of the new row, or that of the row to which ON CONFLICT applies.
func (r *running) tryInsert(t *table, row []Value, on *conflict) (key txnproto.Key, inserted bool) {
	undo := len(t.indexes) > 0 && (on.skip || on.index != nil)
	if undo {
		r.store.Savepoint(savepointOfRow)
	}
	x, key := r.place(t, row, on)
	if x == nil {
		return key, true
	}
	handled := on.arbitrates(x)
	if slices.Index(t.indexes, on.index) > slices.Index(t.indexes, x) { // the arbiter takes precedence
		key, handled = r.putEntry(on.index, row, key, true)
	}
	if undo {
		r.store.RollbackTo(savepointOfRow)
	}
	if !handled {
		panic(duplicate(t, x, row))
	}
	return key, false
}

// updateConflicting applies DO UPDATE to the locked row in f.
func (r *running) updateConflicting(m *changing, f *frame) bool {
	if m.conflict.where != nil && !m.conflict.where.eval(f).IsTrue() {
		return false
	}
	row := r.assigned(m.table, f, m.conflict.columns, m.conflict.values)
	r.noteUpsert(m, r.replace(m.table, f.found[0], f.rows[0], row))
	f.rows[0] = row
	return true
}

// noteUpsert records a row that PostgreSQL does not let the same statement update again.
func (r *running) noteUpsert(m *changing, key txnproto.Key) {
	if m.conflict.values == nil || len(m.rows) == 1 || r.Dialect != Postgres {
		return
	}
	if r.upserted == nil {
		r.upserted = map[txnproto.Key]bool{}
	}
	r.upserted[key] = true
}
