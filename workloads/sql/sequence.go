package sql

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// sequence gives numbers to rows. The zero value counts up from 1.
type sequence struct {
	last      int64
	step      int64 // 0: 1, without bounds
	low, high int64
	owner     *table // dropping it drops the sequence
}

func (q *sequence) Next() int64 {
	n := q.last + cmp.Or(q.step, 1)
	if q.step != 0 && (n < q.low || n > q.high) {
		raise("2200H", "nextval: reached the end of the sequence at %d", q.last)
	}
	q.last = n
	return n
}

// restart makes n the next number.
func (q *sequence) restart(n int64) { q.last = n - cmp.Or(q.step, 1) }

func lastName(n nodes.Node) string {
	list, _ := n.(*nodes.List)
	if list.Len() == 0 {
		return ""
	}
	return argument(&nodes.A_Const{Val: list.Items[list.Len()-1]})
}

func items(l *nodes.List) []nodes.Node {
	if l == nil {
		return nil
	}
	return l.Items
}

// createSequence serves CREATE SEQUENCE and ADD GENERATED … AS IDENTITY.
func (c *ddlCompiler) createSequence(name string, options *nodes.List) *sequence {
	q := &sequence{}
	given := map[string]int64{}
	top := int64(math.MaxInt64)
	for _, item := range items(options) {
		switch o := item.(*nodes.DefElem); {
		case o.Arg == nil: // NO MINVALUE, NO MAXVALUE
		case o.Defname == "sequence_name":
			name = lastName(o.Arg)
		case o.Defname == "owned_by":
			q.owner = c.sequenceOwner(o)
		case o.Defname == "as":
			top = math.MaxInt64 >> (64 - c.lookup.typeOf(o.Arg.(*nodes.TypeName)).bits)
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
	q.step = option("increment", 1)
	q.low, q.high = option("minvalue", 1), option("maxvalue", top)
	start := option("start", q.low)
	if q.step < 0 {
		q.low, q.high = option("minvalue", -top-1), option("maxvalue", -1)
		start = option("start", q.high)
	}
	switch {
	case given["cycle"] != 0:
		c.beyond("cycle", "a sequence with CYCLE")
	case given["cache"] > 1:
		c.beyond("cache", "a sequence with CACHE above 1")
	case q.step == 0 || start < q.low || start > q.high:
		c.fail(InvalidParameter, name, "sequence %q: want a nonzero increment and a start from %d to %d", name, q.low, q.high)
	case c.db.sequence(name) != nil:
		c.fail(DuplicateTable, name, "relation %q already exists", name)
	}
	q.restart(option("restart", start))
	c.db.nameSequence(name, q)
	return q
}

func (c *ddlCompiler) optionValue(o *nodes.DefElem) int64 {
	v := c.exprs.constant(&nodes.A_Const{Val: o.Arg}).eval(nil)
	if v.kind != Int && v.kind != Bool {
		c.fail(InvalidParameter, o.Defname, "%s %v: want an integer", o.Defname, v)
	}
	return v.n
}

// sequenceOwner reads OWNED BY table.column, or NONE.
func (c *ddlCompiler) sequenceOwner(o *nodes.DefElem) *table {
	path := names(o.Arg.(*nodes.List))
	if len(path) < 2 {
		return nil
	}
	return c.lookup.tableNamed(&nodes.RangeVar{Relname: path[len(path)-2]})
}

func (c *ddlCompiler) alterSequence(n *nodes.AlterSeqStmt) {
	q := c.lookup.sequenceNamed(n.Sequence.Relname)
	for _, item := range items(n.Options) {
		switch o := item.(*nodes.DefElem); {
		case o.Defname == "owned_by":
			q.owner = c.sequenceOwner(o)
		case o.Defname == "restart" && o.Arg != nil:
			q.restart(c.optionValue(o))
		default:
			c.beyond(o.Defname, "ALTER SEQUENCE other than OWNED BY or RESTART WITH")
		}
	}
}

func (d *catalogDB) nameSequence(name string, q *sequence) {
	if d.sequences == nil {
		d.sequences = map[string]*sequence{}
	}
	d.sequences[name] = q
}

// sequence returns the sequence of that name, or nil.
func (d *catalogDB) sequence(name string) *sequence {
	q := d.sequences[name]
	if q == nil || q.owner != nil && d.table(q.owner.name) != q.owner {
		return nil
	}
	return q
}

func (r *resolver) sequenceNamed(name string) *sequence {
	q := r.db.sequence(name)
	if q == nil {
		r.fail(UndefinedTable, name, "relation %q does not exist", name)
	}
	return q
}

// sequenceArgument resolves the first argument of nextval or setval: 'public.s'::regclass.
func (r *resolver) sequenceArgument(call *nodes.FuncCall) *sequence {
	n := call.Args.Items[0]
	if cast, ok := n.(*nodes.TypeCast); ok {
		n = cast.Arg
	}
	name := ""
	for _, t := range sqltext.Tokens(argument(n)) {
		if name = strings.ToLower(t.Text); t.Kind == sqltext.Quoted && !t.Unclosed {
			name = strings.ReplaceAll(t.Text[1:len(t.Text)-1], `""`, `"`)
		}
	}
	if name == "" {
		r.beyond(lastName(call.Funcname), "a sequence name that is not a string literal")
	}
	return r.sequenceNamed(name)
}

func (c *binder) NextValue(call *nodes.FuncCall) *expression {
	q := c.lookup.sequenceArgument(call)
	return &expression{name: "nextval", kind: Int, eval: func(f *frame) Value { return IntValue(f.run.Draw(q)) }}
}

func (c *setupCompiler) setval(r *executor, call *nodes.FuncCall) {
	q := c.lookup.sequenceArgument(call)
	args := evaluate(c.exprs.list(&nodes.List{Items: call.Args.Items[1:]}), r.run.newFrame(0, nil))
	if slices.ContainsFunc(args, Value.IsNull) {
		return
	}
	q.last = convert(args[0], Int, "bigint").n
	if len(args) > 1 && !convert(args[1], Bool, "boolean").IsTrue() {
		q.restart(q.last)
	}
}
