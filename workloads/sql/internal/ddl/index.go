package ddl

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

const maxIndexColumns = 8 // columns of an index

// AddIndex adds an index to a table, with entries for the existing rows.
func (c *Compiler) AddIndex(t *catalog.Table, x *catalog.Index) {
	if len(x.Columns) > maxIndexColumns {
		c.Unsupported("", "an index on more than "+strconv.Itoa(maxIndexColumns)+" columns")
	}
	c.DB.AllocateRange(t, x, false)
	t.Indexes = append(t.Indexes, x)
	s := &c.DB.Rows
	c.DB.Materialize(t)
	for k, ok := s.From(t.Key.Start()); ok && k < t.Key.End(); k, ok = s.From(k + 1) {
		row := s.Get(k)
		if entry, ok := x.Entry(c.DB.Catalog, c.DB.ReadRow(t, &row), k); ok {
			if s.Get(entry).Exists {
				t.Indexes = t.Indexes[:len(t.Indexes)-1]
				c.Fail(diag.UniqueViolation, x.Name, "could not create unique index %q", x.Name)
			}
			c.DB.InitialBytes.Add("stored rows", rowstore.EntryBytes, 0)
			s.Set(entry, catalog.EntryValue(k), true)
		}
	}
}

// CreateIndex runs CREATE INDEX, or adds an index that a table definition contains.
func (c *Compiler) CreateIndex(n *nodes.IndexStmt) {
	t := c.lookup.Table(n.Relation)
	if n.IfNotExists && slices.ContainsFunc(t.Indexes, func(x *catalog.Index) bool { return x.Name == n.Idxname }) {
		return
	}
	if c.skipsIndex(t, n) {
		return
	}
	x := &catalog.Index{Unique: n.Unique}
	suffix := ""
	for _, p := range n.IndexParams.Items {
		e := p.(*nodes.IndexElem)
		if e.Expr != nil {
			c.RefuseIf(n.Unique, n.Idxname, "a unique expression index")
			c.SchemaCaveat(diag.AllSystems, "an expression index on "+t.Name+" is ignored")
			return
		}
		at := c.lookup.Columns(t, []string{e.Name})[0]
		c.checkKeyPart(e, &t.Columns[at], n.Unique)
		if x.Columns = append(x.Columns, at); n.Isconstraint || suffix == "" {
			suffix += "_" + e.Name
		}
	}
	for _, p := range ast.Items(n.IndexIncludingParams) { // included columns affect neither the order nor uniqueness
		c.lookup.Columns(t, []string{p.(*nodes.IndexElem).Name})
	}
	if n.WhereClause != nil {
		x.Where, x.WhereTree = c.rowCondition(t, n.WhereClause), n.WhereClause
	}
	if x.Name = cmp.Or(n.Idxname, t.Name+suffix+"_idx"); n.Isconstraint {
		x.Name = cmp.Or(n.Idxname, t.Name+suffix+"_key")
	}
	c.AddIndex(t, x)
}

// PrefixLength returns the n of MySQL's column(n), or 0.
func PrefixLength(e *nodes.IndexElem) int {
	if e.Opclassopts.Len() == 1 {
		if n, ok := e.Opclassopts.Items[0].(*nodes.Integer); ok {
			return int(n.Ival)
		}
	}
	return 0
}

func (c *Compiler) checkKeyPart(e *nodes.IndexElem, col *catalog.Column, unique bool) {
	if n := PrefixLength(e); n > 0 && (col.Type.Size == 0 || n < col.Type.Size) {
		c.RefuseIf(unique, e.Name, "a unique index on a column prefix")
		c.SchemaCaveat(diag.AllSystems, "the index on a prefix of "+col.Name+" is simulated on the whole column")
	}
	if col.Type.Name == value.EnumType {
		c.SchemaCaveat(diag.AllSystems, "the index on the enum column "+col.Name+" is in alphabetical order")
	}
	c.RefuseIf(col.Type.Kind == value.Null, e.Name, "an index on a column without a type")
}

// skipsIndex reports whether an index calls a stored function. Such an index is not created, and inserts and
// updates of its table are refused.
func (c *Compiler) skipsIndex(t *catalog.Table, n *nodes.IndexStmt) (skipped bool) {
	ast.Walk(n, func(child nodes.Node) {
		if call, ok := child.(*nodes.FuncCall); ok && c.DB.Declared.Functions[ast.LastName(call.Funcname)] {
			skipped = true
			t.Unsupported = append(t.Unsupported, "an index on "+t.Name+": "+diag.Refusal(-1, "stored function "+ast.LastName(call.Funcname)).Text)
		}
	})
	return skipped
}
