package ddl

import (
	"cmp"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
)

// newColumn builds a column from the type and attributes in its definition. It does not add the constraints.
func (c *Compiler) newColumn(t *catalog.Table, def *nodes.ColumnDef) catalog.Column {
	col := catalog.Column{Attribute: expr.Attribute{Name: def.Colname, Type: value.Type{Kind: value.Text, Name: "array"}}}
	if def.TypeName.ArrayBounds.Len() == 0 {
		col.Type = c.lookup.TypeOf(def.TypeName)
	}
	autoIncrement := c.rules.AutoIncrement && ast.Option(def.Constraints, sqlgrammar.AutoIncrement) != nil
	if autoIncrement || value.SerialTypes[ast.LastName(def.TypeName.Names)] != "" {
		c.RefuseIf(col.Type.Kind != value.Int, def.Colname, "a generated key that is not an integer")
		col.Sequence, col.NotNull = &catalog.Sequence{}, true
	}
	if o := ast.Option(def.Constraints, sqlgrammar.OnUpdate); o != nil {
		c.Check.CheckExpression(o.Arg)
		col.OnUpdate = c.exprs.Compile(o.Arg)
	}
	if name := col.Type.Name; name == "text" || name == value.EnumType || strings.HasPrefix(name, "character") {
		col.Collation = ast.OptionText(ast.Option(def.Constraints, sqlgrammar.Collation))
		if c.rules.InheritsCollation {
			col.Collation = cmp.Or(col.Collation, c.DB.Declared.Collations[t], c.DB.Declared.Collations[nil])
		}
		col.FoldCase = def.CollClause == nil && c.dialect.IgnoresCase(c.Reporter, col.Collation)
	}
	return col
}

// CreateEnum runs CREATE TYPE … AS ENUM.
func (c *Compiler) CreateEnum(n *nodes.CreateEnumStmt) {
	name := ast.LastName(n.TypeName)
	if c.DB.Declared.Enums[name] != nil {
		c.Fail("42710", name, "type %q already exists", name)
	}
	_, builtin := value.BuiltinTypes[name]
	c.RefuseIf(builtin, name, "an enum with the name of a built-in type")
	catalog.Put(&c.DB.Declared.Enums, name, &value.Domain{Labels: ast.Names(&nodes.List{Items: ast.Items(n.Vals)})})
}

// AlterEnum runs ALTER TYPE … ADD VALUE.
func (c *Compiler) AlterEnum(n *nodes.AlterEnumStmt) {
	name := ast.LastName(n.Typname)
	d := c.DB.Declared.Enums[name]
	if d == nil {
		c.Fail("42704", name, "type %q does not exist", name)
	}
	c.RefuseIf(n.Oldval != "", "rename", "ALTER TYPE … RENAME VALUE")
	d.Labels = append(d.Labels, n.Newval) // the position does not matter, because enums are never ordered
}
