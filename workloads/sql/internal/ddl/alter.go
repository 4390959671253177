package ddl

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/sqlgrammar"
)

// AlterTable runs ALTER TABLE. It supports the forms that dumps and migrations use to finish defining a table.
func (c *Compiler) AlterTable(n *nodes.AlterTableStmt) {
	if n.Missing_ok && c.DB.Table(n.Relation.Relname) == nil {
		return
	}
	t := c.lookup.Table(n.Relation)
	for i, item := range n.Cmds.Items {
		c.Try(func() { c.alterCommand(t, item.(*nodes.AlterTableCmd), i) })
	}
}

// alterCommand runs the subcommand at position i of the statement.
func (c *Compiler) alterCommand(t *catalog.Table, cmd *nodes.AlterTableCmd, i int) {
	target := func() *catalog.Column { return &t.Columns[c.lookup.Columns(t, []string{cmd.Name})[0]] }
	switch nodes.AlterTableType(cmd.Subtype) {
	case nodes.AT_AddConstraint:
		if k := cmd.Def.(*nodes.Constraint); k.Contype == nodes.CONSTR_PRIMARY {
			c.addPrimaryKey(t, k)
		} else {
			c.addConstraint(t, k, -1)
		}
	case nodes.AT_ColumnDefault:
		col := target()
		col.Sequence, col.DefaultExpr, col.AutoIncrement, col.UnsupportedDefault = nil, nil, false, ""
		if cmd.Def != nil {
			col.DefaultExpr = c.columnDefault(col, cmd.Def)
		}
	case nodes.AT_AddIdentity:
		col := target()
		col.Sequence = c.CreateSequence(t.Name+"_"+col.Name+"_seq", c.identityOptions(i))
		col.Sequence.Owner, col.AutoIncrement = t, c.rules.AutoIncrement
	case nodes.AT_AddIndex:
		c.CreateIndex(cmd.Def.(*nodes.IndexStmt))
	case nodes.AT_AddColumn:
		c.appendColumn(t, cmd.Def.(*nodes.ColumnDef), cmd.Missing_ok)
	case nodes.AT_AlterColumnType:
		c.modifyColumn(t, cmd)
	case nodes.AT_SetNotNull:
		c.setNotNull(t, t.Column(target().Name))
	case nodes.AT_DropNotNull:
		c.RefuseIf(slices.Contains(t.Key.Columns, t.Column(cmd.Name)), cmd.Name, "DROP NOT NULL on a primary key")
		target().NotNull = false
	case nodes.AT_EnableTrig, nodes.AT_EnableAlwaysTrig, nodes.AT_EnableTrigUser:
		t.SwitchTrigger(cmd.Name, true)
	case nodes.AT_DisableTrig, nodes.AT_EnableReplicaTrig, nodes.AT_DisableTrigUser:
		t.SwitchTrigger(cmd.Name, false)
	case nodes.AT_SetRelOptions: // storage parameters, or a MySQL table option
		if o, ok := cmd.Def.(*nodes.DefElem); ok && o.Defname == sqlgrammar.Collation {
			c.DB.Declared.SetCollation(t, o)
		} else if ok {
			t.SetAutoIncrement(o)
		}
	default:
		c.Unsupported("alter", "ALTER TABLE other than ADD, MODIFY, or setting a default, NOT NULL or an identity")
	}
}

func (c *Compiler) appendColumn(t *catalog.Table, def *nodes.ColumnDef, ifNotExists bool) {
	if ifNotExists && t.Column(def.Colname) >= 0 {
		return
	}
	k, ok := c.DB.From(t.Key.Start())
	c.RefuseIf(ok && k < t.Key.End(), def.Colname, "adding a column to a table that has rows")
	c.completeColumn(t, c.addColumn(t, def), len(t.Columns)-1)
}

func (c *Compiler) completeColumn(t *catalog.Table, elements []Element, at int) {
	for _, e := range elements {
		if e.Is(nodes.CONSTR_PRIMARY) {
			key := *e.Node.(*nodes.Constraint)
			key.Keys = &nodes.List{Items: []nodes.Node{&nodes.String{Str: t.Columns[at].Name}}}
			c.addPrimaryKey(t, &key)
		}
	}
	c.addConstraints(t, elements)
	c.ownSequence(t, at)
}

// modifyColumn runs MySQL's ALTER TABLE … MODIFY. phpMyAdmin's dumps use it to add AUTO_INCREMENT after loading
// the rows.
func (c *Compiler) modifyColumn(t *catalog.Table, cmd *nodes.AlterTableCmd) {
	def, _ := cmd.Def.(*nodes.ColumnDef)
	c.RefuseIf(cmd.Name != "" || def == nil, "type", "changing a column's type")
	at := c.lookup.Columns(t, []string{def.Colname})[0]
	old, col := t.Columns[at], c.newColumn(t, def)
	c.RefuseIf(!reflect.DeepEqual(old.Type, col.Type) || old.FoldCase != col.FoldCase, def.Colname, "changing a column's type or collation")
	col.NotNull = col.NotNull || slices.Contains(t.Key.Columns, at)
	if col.Sequence != nil && old.Sequence != nil {
		col.Sequence = old.Sequence
	}
	t.Columns[at] = col
	c.completeColumn(t, elementsOf(def, at), at)
	if t.Columns[at].NotNull {
		c.setNotNull(t, at)
	}
	for _, row := range c.rowsToValidate(t) {
		t.AdvanceAutoIncrement(row)
	}
}

func (c *Compiler) setNotNull(t *catalog.Table, at int) {
	col := &t.Columns[at]
	for _, row := range c.rowsToValidate(t) {
		if row[at].IsNull() {
			c.Fail(diag.NotNullViolation, col.Name, "column %q of relation %q contains null values", col.Name, t.Name)
		}
	}
	col.NotNull = true
}

var alterColumn = regexp.MustCompile(`(?i)\balter\s+column\b`)

// identityOptions returns the sequence options of the subcommand at position i. The parser discards them after
// ALTER COLUMN, but keeps them if the optional word COLUMN is absent.
func (c *Compiler) identityOptions(i int) *nodes.List {
	short, err := ast.ParsePostgres(alterColumn.ReplaceAllString(c.Text, "alter"))
	if err != nil {
		c.Unsupported("identity", "this form of identity column")
	}
	cmd := short.(*nodes.AlterTableStmt).Cmds.Items[i].(*nodes.AlterTableCmd)
	k, ok := cmd.Def.(*nodes.Constraint)
	if !ok {
		c.Unsupported("identity", "this form of identity column")
	}
	return k.Options
}

// addPrimaryKey gives a table its primary key, and moves existing rows to their new keys.
func (c *Compiler) addPrimaryKey(t *catalog.Table, k *nodes.Constraint) {
	if t.Key.Columns != nil {
		c.Fail("42P16", "primary", "multiple primary keys for table %q are not allowed", t.Name)
	}
	c.addConstraint(t, k, -1) // refuses a deferrable key
	d := c.DB
	old := slices.Clone(d.Rows.Try(txnproto.Op{Kind: txnproto.Scan, Key: t.Key.Start(), End: t.Key.End()}).Rows)
	t.Key.Columns, t.Key.Name = c.keyColumns(t, k, -1), cmp.Or(k.Conname, t.Key.Name)
	for _, at := range t.Key.Columns {
		t.Columns[at].NotNull = true
	}
	if len(old) == 0 {
		d.AllocateRange(t, &t.Key, true) // the digests of stored runs rely on a new range being allocated here
		return
	}
	d.Truncate(t)
	t.Key.ChooseLayout(t)
	for i := range old {
		row := d.ReadRow(t, &old[i])
		values, ok := t.Key.Values(row)
		if !ok {
			c.Fail(diag.NotNullViolation, "primary", "the primary key of relation %q contains null values", t.Name)
		}
		key := t.Key.KeysOf(values).First
		if taken := d.Rows.Rows.Set(key, old[i].Value); taken {
			panic(catalog.DuplicateKeyError(t, &t.Key, row))
		}
		for _, x := range t.Indexes {
			if entry, ok := x.Entry(d.Catalog, row, key); ok {
				d.Rows.Rows.Set(entry, catalog.EntryValue(key))
			}
		}
	}
}
