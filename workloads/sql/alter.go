package sql

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/txnproto"
)

// alter runs the forms of ALTER TABLE with which dumps and migrations complete a table.
func (c *ddlCompiler) alter(n *nodes.AlterTableStmt) {
	if n.Missing_ok && c.db.table(n.Relation.Relname) == nil {
		return
	}
	t := c.lookup.tableNamed(n.Relation)
	for i, item := range n.Cmds.Items {
		c.attempt(func() { c.alterCommand(t, item.(*nodes.AlterTableCmd), i) })
	}
}

// alterCommand runs the statement's command i.
func (c *ddlCompiler) alterCommand(t *table, cmd *nodes.AlterTableCmd, i int) {
	target := func() *column { return &t.columns[c.lookup.columnsNamed(t, []string{cmd.Name})[0]] }
	switch nodes.AlterTableType(cmd.Subtype) {
	case nodes.AT_AddConstraint:
		if k := cmd.Def.(*nodes.Constraint); k.Contype == nodes.CONSTR_PRIMARY {
			c.addPrimaryKey(t, k)
		} else {
			c.constrain(t, k, -1)
		}
	case nodes.AT_ColumnDefault:
		col := target()
		col.sequence, col.fallback, col.autoIncrement, col.unsupportedDefault = nil, nil, false, ""
		if cmd.Def != nil {
			col.fallback = c.columnDefault(col, cmd.Def)
		}
	case nodes.AT_AddIdentity:
		col := target()
		col.sequence = c.createSequence(t.name+"_"+col.name+"_seq", c.identityOptions(i))
		col.sequence.owner, col.autoIncrement = t, c.rules.AutoIncrement
	case nodes.AT_AddIndex:
		c.index(cmd.Def.(*nodes.IndexStmt))
	case nodes.AT_AddColumn:
		c.appendColumn(t, cmd.Def.(*nodes.ColumnDef), cmd.Missing_ok)
	case nodes.AT_AlterColumnType:
		c.modifyColumn(t, cmd)
	case nodes.AT_SetNotNull:
		c.setNotNull(t, t.column(target().name))
	case nodes.AT_DropNotNull:
		c.refuseIf(slices.Contains(t.key.columns, t.column(cmd.Name)), cmd.Name, "DROP NOT NULL on a primary key")
		target().notNull = false
	case nodes.AT_EnableTrig, nodes.AT_EnableAlwaysTrig, nodes.AT_EnableTrigUser:
		t.switchTrigger(cmd.Name, true)
	case nodes.AT_DisableTrig, nodes.AT_EnableReplicaTrig, nodes.AT_DisableTrigUser:
		t.switchTrigger(cmd.Name, false)
	case nodes.AT_SetRelOptions: // storage parameters, or a MySQL table option
		if o, ok := cmd.Def.(*nodes.DefElem); ok && o.Defname == sqlgrammar.Collation {
			c.db.declared.setCollation(t, o)
		} else if ok {
			t.setAutoIncrement(o)
		}
	default:
		c.beyond("alter", "ALTER TABLE other than ADD, MODIFY, or setting a default, NOT NULL or an identity")
	}
}

func (c *ddlCompiler) appendColumn(t *table, def *nodes.ColumnDef, ifNotExists bool) {
	if ifNotExists && t.column(def.Colname) >= 0 {
		return
	}
	k, ok := c.db.From(t.key.start())
	c.refuseIf(ok && k < t.key.end(), def.Colname, "adding a column to a table that has rows")
	c.completeColumn(t, c.addColumn(t, def), len(t.columns)-1)
}

func (c *ddlCompiler) completeColumn(t *table, elements []element, at int) {
	for _, e := range elements {
		if e.is(nodes.CONSTR_PRIMARY) {
			key := *e.node.(*nodes.Constraint)
			key.Keys = &nodes.List{Items: []nodes.Node{&nodes.String{Str: t.columns[at].name}}}
			c.addPrimaryKey(t, &key)
		}
	}
	c.constrainAll(t, elements)
	c.ownSequence(t, at)
}

// modifyColumn runs MySQL's MODIFY, with which phpMyAdmin adds AUTO_INCREMENT after the rows.
func (c *ddlCompiler) modifyColumn(t *table, cmd *nodes.AlterTableCmd) {
	def, _ := cmd.Def.(*nodes.ColumnDef)
	c.refuseIf(cmd.Name != "" || def == nil, "type", "changing a column's type")
	at := c.lookup.columnsNamed(t, []string{def.Colname})[0]
	old, col := t.columns[at], c.newColumn(t, def)
	c.refuseIf(!reflect.DeepEqual(old.typ, col.typ) || old.foldCase != col.foldCase, def.Colname, "changing a column's type or collation")
	col.notNull = col.notNull || slices.Contains(t.key.columns, at)
	if col.sequence != nil && old.sequence != nil {
		col.sequence = old.sequence
	}
	t.columns[at] = col
	c.completeColumn(t, elementsOf(def, at), at)
	if t.columns[at].notNull {
		c.setNotNull(t, at)
	}
	for _, row := range c.rowsToValidate(t) {
		t.advanceAutoIncrement(row)
	}
}

func (c *ddlCompiler) setNotNull(t *table, at int) {
	col := &t.columns[at]
	for _, row := range c.rowsToValidate(t) {
		if row[at].IsNull() {
			c.fail(NotNullViolation, col.name, "column %q of relation %q contains null values", col.name, t.name)
		}
	}
	col.notNull = true
}

var alterColumn = regexp.MustCompile(`(?i)\balter\s+column\b`)

// identityOptions returns the sequence options of the statement's command i. The parser discards
// them after ALTER COLUMN, but keeps them if the optional word COLUMN is absent.
func (c *ddlCompiler) identityOptions(i int) *nodes.List {
	short, err := parsePostgres(alterColumn.ReplaceAllString(c.Text, "alter"))
	if err != nil {
		c.beyond("identity", "this form of identity column")
	}
	cmd := short.(*nodes.AlterTableStmt).Cmds.Items[i].(*nodes.AlterTableCmd)
	k, ok := cmd.Def.(*nodes.Constraint)
	if !ok {
		c.beyond("identity", "this form of identity column")
	}
	return k.Options
}

// addPrimaryKey gives a table its primary key, and moves existing rows to their new keys.
func (c *ddlCompiler) addPrimaryKey(t *table, k *nodes.Constraint) {
	if t.key.columns != nil {
		c.fail("42P16", "primary", "multiple primary keys for table %q are not allowed", t.name)
	}
	c.constrain(t, k, -1) // refuses a deferrable key
	d := c.db
	old := slices.Clone(d.rows.Try(txnproto.Op{Kind: txnproto.Scan, Key: t.key.start(), End: t.key.end()}).Rows)
	t.key.columns, t.key.name = c.keyColumns(t, k, -1), cmp.Or(k.Conname, t.key.name)
	for _, at := range t.key.columns {
		t.columns[at].notNull = true
	}
	if len(old) == 0 {
		d.newIndex(t, &t.key, true) // a new range: the digests of stored runs depend on the keys
		return
	}
	d.empty(t)
	t.key.chooseLayout(t)
	for i := range old {
		row := d.columnsOf(t, &old[i])
		values, ok := t.key.values(row)
		if !ok {
			c.fail(NotNullViolation, "primary", "the primary key of relation %q contains null values", t.name)
		}
		key := t.key.at(values).first
		if _, taken := d.rows.rows.Set(key, old[i].Value); taken {
			panic(duplicate(t, &t.key, row))
		}
		for _, x := range t.indexes {
			if entry, ok := x.entry(d.catalogDB, row, key); ok {
				d.rows.rows.Set(entry, int64Word(key))
			}
		}
	}
}
