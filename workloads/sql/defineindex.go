package sql

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/txnproto"
)

// addIndex adds an index, with entries for the rows that are there.
func (c *ddlCompiler) addIndex(t *table, x *index) {
	if len(x.columns) > 8 {
		c.beyond("", "an index on more than 8 columns")
	}
	c.db.newIndex(t, x, false)
	t.indexes = append(t.indexes, x)
	s := &c.db.rows
	c.db.takeOut(t)
	for k, ok := s.From(t.key.start()); ok && k < t.key.end(); k, ok = s.From(k + 1) {
		row := s.Get(k)
		if entry, ok := x.entry(c.db.catalogDB, c.db.columnsOf(t, &row), k); ok {
			if s.Get(entry).Exists {
				t.indexes = t.indexes[:len(t.indexes)-1]
				c.fail(UniqueViolation, x.name, "could not create unique index %q", x.name)
			}
			c.db.stored.add("stored rows", entryBytes, 0)
			s.set(entry, int64Word(k), true)
		}
	}
}

// rebuildIndex inserts a secondary index's entries again in sorted order. Rows that were loaded
// in another order can exhaust its labels.
func (d *catalogDB) rebuildIndex(x *index) {
	type indexed struct {
		label
		key txnproto.Key
		row []Value
	}
	var all []indexed
	for k, ok := d.rows.From(x.start()); ok && k < x.end(); k, ok = d.rows.From(k + 1) {
		stored := d.rows.Get(txnproto.Key(d.rows.Get(k).Value))
		row := slices.Clone(d.columnsOf(x.table, &stored))
		values, _ := x.values(row)
		all = append(all, indexed{label{tuple: x.folded(values)}, stored.Key, row})
		d.rows.rows.Delete(k)
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].less(&all[j].label) })
	x.labels, x.lastSeen = labels{}, 0
	for i := range all {
		entry, _ := x.entry(d, all[i].row, all[i].key)
		d.rows.rows.Set(entry, int64Word(all[i].key))
	}
}

// index runs CREATE INDEX, or adds an index that a table definition contains.
func (c *ddlCompiler) index(n *nodes.IndexStmt) {
	t := c.lookup.tableNamed(n.Relation)
	if n.IfNotExists && slices.ContainsFunc(t.indexes, func(x *index) bool { return x.name == n.Idxname }) {
		return
	}
	if c.skipsIndex(t, n) {
		return
	}
	x := &index{unique: n.Unique}
	suffix := ""
	for _, p := range n.IndexParams.Items {
		e := p.(*nodes.IndexElem)
		if e.Expr != nil {
			c.refuseIf(n.Unique, n.Idxname, "a unique expression index")
			c.schemaCaveat(onAll, "an expression index on "+t.name+" is ignored")
			return
		}
		at := c.lookup.columnsNamed(t, []string{e.Name})[0]
		c.checkKeyPart(e, &t.columns[at], n.Unique)
		if x.columns = append(x.columns, at); n.Isconstraint || suffix == "" {
			suffix += "_" + e.Name
		}
	}
	for _, p := range items(n.IndexIncludingParams) { // they affect neither the order nor uniqueness
		c.lookup.columnsNamed(t, []string{p.(*nodes.IndexElem).Name})
	}
	if n.WhereClause != nil {
		x.where, x.whereTree = c.rowCondition(t, n.WhereClause), n.WhereClause
	}
	if x.name = cmp.Or(n.Idxname, t.name+suffix+"_idx"); n.Isconstraint {
		x.name = cmp.Or(n.Idxname, t.name+suffix+"_key")
	}
	c.addIndex(t, x)
}

// prefixLength returns the n of MySQL's column(n), or 0.
func prefixLength(e *nodes.IndexElem) int {
	if e.Opclassopts.Len() == 1 {
		if n, ok := e.Opclassopts.Items[0].(*nodes.Integer); ok {
			return int(n.Ival)
		}
	}
	return 0
}

func (c *ddlCompiler) checkKeyPart(e *nodes.IndexElem, col *column, unique bool) {
	if n := prefixLength(e); n > 0 && (col.typ.most == 0 || n < col.typ.most) {
		c.refuseIf(unique, e.Name, "a unique index on a column prefix")
		c.schemaCaveat(onAll, "the index on a prefix of "+col.name+" is simulated on the whole column")
	}
	if col.typ.name == enumType {
		c.schemaCaveat(onAll, "the index on the enum column "+col.name+" is in alphabetical order")
	}
	c.refuseIf(col.typ.kind == Null, e.Name, "an index on a column without a type")
}

// inferredWith reports whether ON CONFLICT (columns) WHERE condition can mean this index.
func (x *index) inferredWith(condition nodes.Node) bool {
	var bounds []bound
	for _, n := range conjuncts(condition) {
		bounds = append(bounds, bound{condition: n})
	}
	return implies(bounds, 0, x)
}

// OrderKeys sorts a new table's indexes as MySQL does, which is the order in which a write locks
// them: unique keys without nulls, other unique keys, then the rest. If there is no primary key, the
// first unique key without nulls takes its place.
func (innodbDialect) OrderKeys(t *table, elements []element) []element {
	notNull := func(name string) bool {
		at := t.column(name)
		return at >= 0 && t.columns[at].notNull ||
			slices.ContainsFunc(elements, func(e element) bool { return e.column == at && e.is(nodes.CONSTR_NOTNULL) })
	}
	rank := func(e element) int {
		switch _, columns := uniqueKey(t, e); {
		case columns == nil:
			return 2
		case slices.ContainsFunc(columns, func(name string) bool { return !notNull(name) }):
			return 1
		}
		return 0
	}
	sorted := slices.SortedStableFunc(slices.Values(elements), func(a, b element) int { return rank(a) - rank(b) })
	if len(sorted) > 0 && rank(sorted[0]) == 0 && !slices.ContainsFunc(sorted, func(e element) bool { return e.is(nodes.CONSTR_PRIMARY) }) {
		name, columns := uniqueKey(t, sorted[0])
		key := &nodes.Constraint{Contype: nodes.CONSTR_PRIMARY, Conname: name, Keys: &nodes.List{}}
		for _, column := range columns {
			key.Keys.Items = append(key.Keys.Items, &nodes.String{Str: column})
		}
		sorted[0] = element{key, -1}
	}
	return sorted
}

// uniqueKey returns no columns unless e is an immediate unique key on whole columns.
func uniqueKey(t *table, e element) (name string, columns []string) {
	switch n := e.node.(type) {
	case *nodes.Constraint:
		switch {
		case n.Contype != nodes.CONSTR_UNIQUE || n.Deferrable:
		case e.column >= 0:
			return n.Conname, []string{t.columns[e.column].name}
		case n.Keys != nil:
			return n.Conname, names(n.Keys)
		}
	case *nodes.IndexStmt:
		for _, p := range n.IndexParams.Items {
			part := p.(*nodes.IndexElem)
			if !n.Unique || part.Expr != nil || prefixLength(part) > 0 {
				return "", nil
			}
			columns = append(columns, part.Name)
		}
		return n.Idxname, columns
	}
	return "", nil
}

// indexHint returns the test for the indexes that a table's hints allow, or nil if it has none.
func (c *queryCompiler) indexHint(n *nodes.RangeVar, t *table) func(*index) bool {
	if c.db.parsed == nil || c.db.parsed.Hints[n] == nil {
		return nil
	}
	var used, ignored []*index
	restricted := false
	for _, hint := range c.db.parsed.Hints[n] {
		if hint.Ignore {
			ignored = append(ignored, c.hinted(t, hint)...)
		} else {
			used, restricted = append(used, c.hinted(t, hint)...), true
		}
	}
	return func(x *index) bool { return !slices.Contains(ignored, x) && (!restricted || slices.Contains(used, x)) }
}

// hinted resolves a hint's names. MySQL names an unnamed index after its first column.
func (c *queryCompiler) hinted(t *table, hint sqlgrammar.IndexHint) (found []*index) {
	all := append([]*index{&t.key}, t.indexes...)
	for _, name := range hint.Indexes {
		at := slices.IndexFunc(all, func(x *index) bool { return strings.EqualFold(x.name, name) || name == "primary" && x.primary() })
		if at < 0 {
			at = slices.IndexFunc(all, func(x *index) bool { return !x.primary() && strings.EqualFold(t.columns[x.columns[0]].name, name) })
		}
		c.refuseIf(at < 0, name, "a hint for the unknown index "+name)
		found = append(found, all[at])
	}
	return found
}
