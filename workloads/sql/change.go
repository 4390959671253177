package sql

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/txnproto"
)

// int64Word is the word of an index's entry: the key of the row that it leads to.
func int64Word(k txnproto.Key) txnproto.Value { return txnproto.Value(k) }

// changing is an insert, update or delete that is ready to run.
type changing struct {
	table     *table
	query     *query // the rows to change, or to insert
	heads     []string
	returning *query
	columns   []int           // that are given
	values    []*expression   // update: their new values; nil: the default
	rows      [][]*expression // insert … values; nil: the default
	conflict  conflict
	made      *generated // insert: rows that need no memory
}

// conflict is what on conflict says.
type conflict struct {
	skip  bool
	index *index // the one that is meant; nil: any
	// On conflict do update: the row that is there is part 0, the one that was to come part 1.
	columns []int
	values  []*expression
	where   *expression
}

func (c *compiler) returning(l *nodes.List) (*query, []string) {
	if l == nil {
		return nil, nil
	}
	q := &query{db: c.db, parts: c.scope.parts}
	return q, c.targets(q, l, nil)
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

// assignments makes the set clause of an update ready.
func (c *compiler) assignments(t *table, l *nodes.List) (columns []int, values []*expression) {
	for _, i := range l.Items {
		a := i.(*nodes.ResTarget)
		at := c.columnsNamed(t, []string{a.Name})[0]
		if slices.Contains(columns, at) {
			c.fail(SyntaxError, a.Name, "multiple assignments to same column %q", a.Name)
		}
		columns = append(columns, at)
		v := a.Val
		if m, ok := v.(*nodes.MultiAssignRef); ok {
			row, ok := m.Source.(*nodes.RowExpr)
			if !ok || row.Args.Len() != m.Ncolumns {
				c.beyond("set", "a multiple-column SET without a matching list of values")
			}
			v = row.Args.Items[m.Colno-1]
		}
		if _, ok := v.(*nodes.SetToDefault); ok {
			values = append(values, nil)
		} else {
			values = append(values, c.expression(v))
		}
	}
	return columns, values
}

func (c *compiler) update(n *nodes.UpdateStmt) *changing {
	if n.WithClause != nil {
		c.beyond("with", "WITH")
	}
	m := &changing{table: c.tableNamed(n.Relation), query: &query{}}
	c.addTable(n.Relation)
	joins := append([]join{{at: 0}}, c.from(n.FromClause)...)
	c.plan(m.query, joins, n.WhereClause)
	m.columns, m.values = c.assignments(m.table, n.TargetList)
	lock := &locking{strength: txnproto.ForNoKeyUpdate}
	for _, x := range append([]*index{&m.table.key}, m.table.indexes...) {
		if x.unique && slices.ContainsFunc(m.columns, func(at int) bool { return slices.Contains(x.columns, at) }) {
			lock.strength = txnproto.ForUpdate
		}
	}
	m.query.locks = map[int]*locking{0: lock}
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

func (c *compiler) delete(n *nodes.DeleteStmt) *changing {
	if n.WithClause != nil {
		c.beyond("with", "WITH")
	}
	m := &changing{table: c.tableNamed(n.Relation), query: &query{locks: map[int]*locking{0: {strength: txnproto.ForUpdate}}}}
	c.addTable(n.Relation)
	joins := append([]join{{at: 0}}, c.from(n.UsingClause)...)
	c.plan(m.query, joins, n.WhereClause)
	m.returning, m.heads = c.returning(n.ReturningList)
	return m
}

// found calls do with each row that an update or a delete is about, locked.
func (r *running) found(m *changing, do func(*frame)) {
	f := newFrame(r, len(m.query.parts), nil)
	if len(m.query.steps) == 1 && m.query.steps[0].path.single() { // at most one row
		r.join(m.query, f, 0, func() bool {
			if r.secure(m.query, f) {
				do(f)
			}
			return true
		})
		return
	}
	var all []*frame
	var held usage
	seen := map[txnproto.Key]bool{}
	r.join(m.query, f, 0, func() bool {
		if k := f.found[0].key; !seen[k] {
			seen[k] = true
			all = append(all, held.holdFrame(f, 0))
		}
		return true
	})
	for _, f := range all {
		if r.secure(m.query, f) {
			do(f)
		}
	}
}

// returned adds what returning says of a row.
func (m *changing) returned(f *frame, row []Value, rows *[][]Value) {
	if m.returning != nil {
		f.rows[0] = row
		*rows = append(*rows, evaluate(m.returning.output, f))
	}
}

func (r *running) update(m *changing) (rows [][]Value, n int) {
	r.found(m, func(f *frame) {
		row := r.assigned(m.table, f, m.columns, m.values)
		r.replace(m.table, f.found[0].key, f.rows[0], row)
		m.returned(f, row, &rows)
		n++
	})
	return rows, n
}

// assigned is the row in f's first part with new values in some columns.
func (r *running) assigned(t *table, f *frame, columns []int, values []*expression) []Value {
	row := slices.Clone(f.rows[0])
	for i, at := range columns {
		if values[i] == nil {
			row[at] = r.fallback(t, at, f)
			continue
		}
		row[at] = t.columns[at].typ.take(values[i].eval(f))
	}
	return row
}

func (r *running) fallback(t *table, at int, f *frame) Value {
	col := &t.columns[at]
	switch {
	case col.sequence != nil:
		return IntValue(r.draw(col.sequence))
	case col.fallback != nil:
		return col.typ.take(col.fallback.eval(f))
	default:
		return Value{}
	}
}

func (r *running) delete(m *changing) (rows [][]Value, n int) {
	r.found(m, func(f *frame) {
		r.remove(m.table, f.found[0].key, f.rows[0])
		m.returned(f, f.rows[0], &rows)
		n++
	})
	return rows, n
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

// add inserts a row, which is then in f, or does what on conflict says. It reports whether
// there is a row that has been written.
func (r *running) add(m *changing, f *frame, row []Value) bool {
	t := m.table
	r.check(t, row)
	f.rows[0] = row
	upsert := m.conflict.values != nil
	if !m.conflict.skip && !upsert {
		if x, _ := r.place(t, row); x != nil {
			panic(duplicate(t, x, row))
		}
		return true
	}
	several := len(t.indexes) > 0
	if several { // of which one may be in the way when others have their entries
		r.store.Savepoint(savepointOfRow)
	}
	x, there := r.place(t, row)
	if x == nil {
		return true
	}
	if several {
		r.store.RollbackTo(savepointOfRow)
	}
	if m.conflict.index != nil && m.conflict.index != x {
		panic(duplicate(t, x, row))
	}
	if !upsert {
		return false
	}
	old := r.do((&locking{strength: txnproto.ForNoKeyUpdate}).op(there)).Row
	if !old.Exists { // it has just gone
		panic(AbortError(txnproto.WriteConflict))
	}
	f.rows[0], f.rows[1] = r.db.columnsOf(t, &old), row
	if m.conflict.where != nil && !m.conflict.where.eval(f).IsTrue() {
		return false
	}
	changed := r.assigned(t, f, m.conflict.columns, m.conflict.values)
	r.replace(t, there, f.rows[0], changed)
	f.rows[0] = changed
	return true
}

// check looks at what a row must be by itself.
func (r *running) check(t *table, row []Value) {
	for i := range t.columns {
		if t.columns[i].notNull && row[i].IsNull() {
			raise(NotNullViolation, "null value in column %q of relation %q violates not-null constraint", t.columns[i].name, t.name)
		}
	}
	if len(t.checks) == 0 {
		return
	}
	f := frame{run: r, rows: [][]Value{row}}
	for _, k := range t.checks {
		if v := k.cond.eval(&f); !v.IsNull() && !v.IsTrue() {
			raise(CheckViolation, "new row for relation %q violates check constraint %q", t.name, k.name)
		}
	}
}

// place puts a new row into the table and its indexes. Where another is in the way, it returns
// the index in which, and the key of that row.
func (r *running) place(t *table, row []Value) (*index, txnproto.Key) {
	key := t.key.start()
	if len(t.key.columns) == 0 {
		key |= t.key.whole56(IntValue(r.draw(&t.numbers)))
	} else {
		values, _ := t.key.values(row)
		key = t.key.at(values).first
	}
	if r.put(key, r.record(t, row)).Exists {
		return &t.key, key
	}
	for _, x := range t.indexes {
		entry, ok := x.entry(r.db, row, key)
		if !ok {
			continue
		}
		if there := r.put(entry, int64Word(key)); there.Exists {
			return x, txnproto.Key(there.Value)
		}
	}
	for _, f := range t.refers {
		r.mustExist(f, row)
	}
	return nil, 0
}

// put inserts a row, or returns the one that is there.
func (r *running) put(k txnproto.Key, v txnproto.Value) txnproto.Row {
	found := r.try(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: v})
	switch found.Refused {
	case txnproto.NoReason:
		return txnproto.Row{}
	case txnproto.Constraint:
		there := found.Row
		there.Exists = true
		return there
	default:
		panic(AbortError(found.Refused))
	}
}

func duplicate(t *table, x *index, row []Value) *Error {
	var columns, values []string
	for _, at := range x.columns {
		columns, values = append(columns, t.columns[at].name), append(values, row[at].String())
	}
	return errorf(UniqueViolation, "duplicate key value violates unique constraint %q: (%s)=(%s) already exists",
		x.name, strings.Join(columns, ", "), strings.Join(values, ", "))
}

// replace writes a row in place of an old one, which is locked.
func (r *running) replace(t *table, key txnproto.Key, old, row []Value) {
	r.check(t, row)
	moved := func(columns []int) bool {
		return slices.ContainsFunc(columns, func(at int) bool { return !equal(old[at], row[at]) })
	}
	for _, f := range t.referred {
		if moved(f.index.columns) {
			r.mustBeFree(f, old, false)
		}
	}
	if moved(t.key.columns) {
		r.takeOut(t, key, old)
		if x, _ := r.place(t, row); x != nil {
			panic(duplicate(t, x, row))
		}
		return
	}
	r.do(txnproto.Op{Kind: txnproto.Write, Key: key, Value: r.record(t, row)})
	for _, x := range t.indexes {
		if !moved(x.columns) {
			continue
		}
		if entry, ok := x.entry(r.db, old, key); ok {
			r.do(txnproto.Op{Kind: txnproto.Delete, Key: entry})
		}
		if entry, ok := x.entry(r.db, row, key); ok && r.put(entry, int64Word(key)).Exists {
			panic(duplicate(t, x, row))
		}
	}
	for _, f := range t.refers {
		if moved(f.columns) {
			r.mustExist(f, row)
		}
	}
}

// takeOut deletes a row and its entries.
func (r *running) takeOut(t *table, key txnproto.Key, row []Value) {
	r.do(txnproto.Op{Kind: txnproto.Delete, Key: key})
	for _, x := range t.indexes {
		if entry, ok := x.entry(r.db, row, key); ok {
			r.do(txnproto.Op{Kind: txnproto.Delete, Key: entry})
		}
	}
}

// remove deletes a row for good, and those that refer to it where they are to go with it.
func (r *running) remove(t *table, key txnproto.Key, row []Value) {
	r.takeOut(t, key, row)
	for _, f := range t.referred {
		r.mustBeFree(f, row, f.cascades)
	}
}

// mustExist locks the parent of a row.
func (r *running) mustExist(f *reference, row []Value) {
	values := make([]Value, len(f.columns))
	for i, at := range f.columns {
		if row[at].IsNull() {
			return
		}
		values[i] = f.to.columns[f.index.columns[i]].typ.take(row[at])
	}
	lock := &locking{strength: txnproto.ForKeyShare}
	r.newest = true
	defer func() { r.newest = false }()
	there := false
	found := func(*txnproto.Row) bool { there = true; return false }
	r.by(f.index, f.index.at(values), 0, lock, found)
	if !there {
		raise(ForeignKeyViolation, "insert or update on table %q violates foreign key constraint %q", f.from.name, f.name)
	}
}

// mustBeFree looks for rows that refer to one that goes away. With cascade, they go too.
func (r *running) mustBeFree(f *reference, row []Value, cascade bool) {
	var bounds []bound
	for i, at := range f.columns {
		bounds = append(bounds, bound{0, at, "=", []*expression{fixed(row[f.index.columns[i]])}})
	}
	p, _ := pathTo(&part{table: f.from}, 0, bounds, 0)
	type child struct {
		key txnproto.Key
		row []Value
	}
	var children []child
	r.newest = true
	defer func() { r.newest = false }()
	r.each(p, newFrame(r, 1, nil), 0, nil, func(found *txnproto.Row) bool {
		columns := r.db.columnsOf(f.from, found)
		for i, at := range f.columns {
			if columns[at].IsNull() || !equal(columns[at], row[f.index.columns[i]]) {
				return true
			}
		}
		children = append(children, child{found.Key, columns})
		return cascade
	})
	if len(children) > 0 && !cascade {
		raise(ForeignKeyViolation, "update or delete on table %q violates foreign key constraint %q on table %q", f.to.name, f.name, f.from.name)
	}
	for _, c := range children {
		r.do((&locking{strength: txnproto.ForUpdate}).op(c.key))
		r.remove(f.from, c.key, c.row)
	}
}

// generated is rows that insert … select … from generate_series makes and whose columns follow
// from their keys. While nobody changes them, they take no memory.
type generated struct {
	table    *table
	query    *query
	values   []*expression // by column
	distance int64         // from the number in the series to the primary key
}

// generate returns how the rows of an insert are generated, or nil where they must be kept.
func (d *Database) generate(m *changing) *generated {
	t, q := m.table, m.query
	if !t.key.direct || len(t.key.columns) != 1 || len(t.indexes)+len(t.checks)+len(t.refers) > 0 ||
		len(q.parts) != 1 || q.parts[0].series == nil || len(q.parts[0].series) > 2 || len(q.all)+len(q.sort) > 0 ||
		q.grouped || q.distinct || q.limit != nil || q.offset != nil {
		return nil
	}
	g := &generated{table: t, query: q, values: make([]*expression, len(t.columns))}
	for i, at := range m.columns {
		if i < len(q.output) {
			g.values[at] = q.output[i]
		}
	}
	for at, e := range g.values {
		col := &t.columns[at]
		if e == nil {
			e = col.fallback
		}
		if e != nil && !e.certain || e == nil && col.notNull || col.sequence != nil && g.values[at] == nil {
			return nil
		}
		g.values[at] = e
	}
	key := g.values[t.key.columns[0]]
	if !key.follows {
		return nil
	}
	g.distance = key.distance
	return g
}

// row fills in the columns of the row with that key.
func (g *generated) row(k txnproto.Key, row []Value) {
	f := frame{rows: [][]Value{{IntValue(int64(k&placeMask) - middle - g.distance)}}}
	for at, e := range g.values {
		row[at] = Value{}
		if e != nil {
			row[at] = g.table.columns[at].typ.take(e.eval(&f))
		}
	}
}

// insertMade adds generated rows to those of the start. It reports false where they must be
// inserted one by one: some have their keys already, or one does not fit.
func (r *running) insertMade(g *generated) (int, bool) {
	start, ok := r.store.(*Memory)
	if !ok || start != &r.db.rows {
		return 0, false
	}
	f := newFrame(r, 1, nil)
	from, to := g.query.parts[0].series[0].eval(f), g.query.parts[0].series[1].eval(f)
	if from.IsNull() || to.IsNull() || from.n > to.n {
		return 0, true
	}
	x := &g.table.key
	keys := interval{x.at([]Value{IntValue(from.n + g.distance)}).first, x.at([]Value{IntValue(to.n + g.distance)}).end}
	if k, ok := start.From(keys.first); ok && k < keys.end {
		return 0, false
	}
	for _, k := range []txnproto.Key{keys.first, keys.end - 1} { // whatever is between them fits too
		g.row(k, make([]Value, len(g.table.columns)))
	}
	r.db.made = append(r.db.made, *g)
	start.series = append(start.series, series{keys, txnproto.Value(-len(r.db.made))})
	return int(keys.end - keys.first), true
}

// takeOut has rows that were generated take memory, as rows with entries in an index must.
func (d *Database) takeOut(t *table) {
	d.rows.series = slices.DeleteFunc(d.rows.series, func(s series) bool {
		if d.ranges[s.first>>placeBits].table != t {
			return false
		}
		row := make([]Value, len(t.columns))
		d.made[-s.word-1].row(s.first, row)
		d.stored.add("stored rows", storedBytes(t, row)*int64(min(s.end-s.first, maxMemory)), 0)
		for k := s.first; k < s.end; k++ {
			if !d.rows.gone.Contains(k) {
				d.made[-s.word-1].row(k, row)
				d.rows.rows.Set(k, d.records.put(row))
			}
		}
		return true
	})
}

// empty takes all rows of a table and their entries away.
func (d *Database) empty(t *table) {
	d.takeOut(t)
	for i, r := range d.ranges {
		if r.table != t {
			continue
		}
		for k, ok := d.rows.From(txnproto.Key(i) << placeBits); ok && k < txnproto.Key(i+1)<<placeBits; k, ok = d.rows.From(k + 1) {
			d.rows.rows.Delete(k)
		}
	}
}
