package ddl

import (
	"math"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// CreateSequence runs CREATE SEQUENCE, or creates the sequence of an identity column.
func (c *Compiler) CreateSequence(name string, options *nodes.List) *catalog.Sequence {
	q := &catalog.Sequence{}
	given := map[string]int64{}
	top := int64(math.MaxInt64)
	for _, item := range ast.Items(options) {
		switch o := item.(*nodes.DefElem); {
		case o.Arg == nil: // NO MINVALUE, NO MAXVALUE
		case o.Defname == "sequence_name":
			name = ast.LastName(o.Arg)
		case o.Defname == "owned_by":
			q.Owner = c.sequenceOwner(o)
		case o.Defname == "as":
			top = math.MaxInt64 >> (64 - c.lookup.TypeOf(o.Arg.(*nodes.TypeName)).Bits)
		default:
			given[o.Defname] = c.optionValue(o)
		}
	}
	option := func(name string, fallback int64) int64 {
		if n, ok := given[name]; ok {
			return n
		}
		return fallback
	}
	q.Step = option("increment", 1)
	q.Low, q.High = option("minvalue", 1), option("maxvalue", top)
	start := option("start", q.Low)
	if q.Step < 0 {
		q.Low, q.High = option("minvalue", -top-1), option("maxvalue", -1)
		start = option("start", q.High)
	}
	switch {
	case given["cycle"] != 0:
		c.Unsupported("cycle", "a sequence with CYCLE")
	case given["cache"] > 1:
		c.Unsupported("cache", "a sequence with CACHE above 1")
	case q.Step == 0 || start < q.Low || start > q.High:
		c.Fail(diag.InvalidParameter, name, "sequence %q: want a nonzero increment and a start from %d to %d", name, q.Low, q.High)
	case c.DB.Sequence(name) != nil:
		c.Fail(diag.DuplicateTable, name, "relation %q already exists", name)
	}
	q.Restart(option("restart", start))
	c.DB.NameSequence(name, q)
	return q
}

func (c *Compiler) optionValue(o *nodes.DefElem) int64 {
	v := c.exprs.Constant(&nodes.A_Const{Val: o.Arg}).Eval(nil)
	if v.Kind() != value.Int && v.Kind() != value.Bool {
		c.Fail(diag.InvalidParameter, o.Defname, "%s %v: want an integer", o.Defname, v)
	}
	return v.Int()
}

// sequenceOwner returns the table of OWNED BY table.column, or nil for OWNED BY NONE.
func (c *Compiler) sequenceOwner(o *nodes.DefElem) *catalog.Table {
	path := ast.Names(o.Arg.(*nodes.List))
	if len(path) < 2 {
		return nil
	}
	return c.lookup.Table(&nodes.RangeVar{Relname: path[len(path)-2]})
}

// AlterSequence runs ALTER SEQUENCE.
func (c *Compiler) AlterSequence(n *nodes.AlterSeqStmt) {
	q := c.lookup.Sequence(n.Sequence.Relname)
	for _, item := range ast.Items(n.Options) {
		switch o := item.(*nodes.DefElem); {
		case o.Defname == "owned_by":
			q.Owner = c.sequenceOwner(o)
		case o.Defname == "restart" && o.Arg != nil:
			q.Restart(c.optionValue(o))
		default:
			c.Unsupported(o.Defname, "ALTER SEQUENCE other than OWNED BY or RESTART WITH")
		}
	}
}
