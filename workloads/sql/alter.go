package sql

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// alter runs the forms of ALTER TABLE with which pgbench and pg_dump complete a table.
func (c *compiler) alter(n *nodes.AlterTableStmt) {
	t := c.tableNamed(n.Relation)
	for i, item := range n.Cmds.Items {
		cmd := item.(*nodes.AlterTableCmd)
		target := func() *column { return &t.columns[c.columnsNamed(t, []string{cmd.Name})[0]] }
		switch nodes.AlterTableType(cmd.Subtype) {
		case nodes.AT_AddConstraint:
			if k := cmd.Def.(*nodes.Constraint); k.Contype == nodes.CONSTR_PRIMARY {
				c.addPrimaryKey(t, k)
			} else {
				c.constrain(t, k, -1)
			}
		case nodes.AT_ColumnDefault:
			col := target()
			col.sequence, col.fallback = nil, nil
			if cmd.Def != nil {
				col.fallback = c.expression(cmd.Def)
			}
		case nodes.AT_AddIdentity:
			col := target()
			col.sequence = c.createSequence(t.name+"_"+col.name+"_seq", c.identityOptions(i))
			col.sequence.owner = t
		default:
			c.beyond("alter", "ALTER TABLE other than ADD CONSTRAINT, SET DEFAULT or ADD GENERATED AS IDENTITY")
		}
	}
}

var alterColumn = regexp.MustCompile(`(?i)\balter\s+column\b`)

// identityOptions returns the sequence options of the statement's command i. The parser discards
// them after ALTER COLUMN, but keeps them if the optional word COLUMN is absent.
func (c *compiler) identityOptions(i int) *nodes.List {
	short := Source{Text: alterColumn.ReplaceAllString(c.Text, "alter")}
	cmd := short.parse(&Statement{}).(*nodes.AlterTableStmt).Cmds.Items[i].(*nodes.AlterTableCmd)
	k, ok := cmd.Def.(*nodes.Constraint)
	if !ok {
		c.beyond("identity", "this form of identity column")
	}
	return k.Options
}

// addPrimaryKey gives a table its primary key, and moves existing rows to their new keys.
func (c *compiler) addPrimaryKey(t *table, k *nodes.Constraint) {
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
			if entry, ok := x.entry(d, row, key); ok {
				d.rows.rows.Set(entry, int64Word(key))
			}
		}
	}
}
