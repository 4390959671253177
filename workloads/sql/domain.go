package sql

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// The names of two types whose values are text here.
const (
	enumType = "enum"
	blobType = "blob" // MySQL's and SQLite's: the bytes themselves
)

// opaqueTypes are kept as written. Their values can be stored, read and tested for equality.
var opaqueTypes = strings.Fields(`json jsonb xml bytea array set inet inet4 inet6 cidr macaddr tsvector hstore timetz oid interval`)

func (t *Type) opaque() bool { return t.name == enumType || slices.Contains(opaqueTypes, t.name) }

// MySQL's errors for values outside a type.
const (
	mysqlColumnRange Code = "1264"
	mysqlTruncated   Code = "1265"
	mysqlResultRange Code = "1690"
)

// domain holds the rules of a type that its kind does not imply.
type domain struct {
	labels []string // of an enum
	mysql  bool     // the labels match regardless of case

	unsigned   bool
	bitString  bool // BIT(n): a string stands for its bytes
	zeroPadded int  // the length of BINARY(n)
	untyped    bool // a SQLite column that keeps any value as it is
}

// take is Type.take for a value that is not null.
func (d *domain) take(t Type, v Value) Value {
	t.domain = nil
	switch {
	case d.untyped:
		return v
	case t.name == enumType:
		return d.label(v)
	case d.bitString && v.kind == Text && len(v.s) <= 8:
		n := int64(0)
		for _, b := range []byte(v.s) {
			n = n<<8 | int64(b)
		}
		v = IntValue(n)
	}
	if v = t.take(v); (d.unsigned || d.bitString) && order(v, IntValue(0)) < 0 {
		if t.name == "unsigned" { // MySQL wraps around
			panic(refusal(-1, "casting a negative number to UNSIGNED"))
		}
		raise(mysqlColumnRange, "out of range value for type %s", t.name)
	}
	if len(v.s) < d.zeroPadded {
		v.s += strings.Repeat("\x00", d.zeroPadded-len(v.s))
	}
	return v
}

func (d *domain) label(v Value) Value {
	if v.kind != Text {
		panic(refusal(-1, "a number as the value of an enum"))
	}
	at := slices.Index(d.labels, v.s)
	if at < 0 && d.mysql {
		at = slices.IndexFunc(d.labels, func(label string) bool { return strings.EqualFold(label, trimBlanks(v.s)) })
	}
	switch {
	case at >= 0:
		return TextValue(d.labels[at])
	case !d.mysql:
		raise(InvalidText, "invalid input value for enum: %q", v.s)
	case ParseValue(v.s).kind == Int:
		panic(refusal(-1, "a number as the value of an enum"))
	}
	panic(errorf(mysqlTruncated, "data truncated: %q is not a value of the enum", v.s))
}

func (c *ddlCompiler) createEnum(n *nodes.CreateEnumStmt) {
	name := lastName(n.TypeName)
	if c.db.declared.enums[name] != nil {
		c.fail("42710", name, "type %q already exists", name)
	}
	_, builtin := types[name]
	c.refuseIf(builtin, name, "an enum with the name of a built-in type")
	put(&c.db.declared.enums, name, &domain{labels: names(&nodes.List{Items: items(n.Vals)})})
}

func (c *ddlCompiler) alterEnum(n *nodes.AlterEnumStmt) {
	name := lastName(n.Typname)
	d := c.db.declared.enums[name]
	if d == nil {
		c.fail("42704", name, "type %q does not exist", name)
	}
	c.refuseIf(n.Oldval != "", "rename", "ALTER TYPE … RENAME VALUE")
	d.labels = append(d.labels, n.Newval) // the position does not matter, because enums are never ordered
}

// checkOpaque refuses an operator, function or clause whose result would be wrong if computed on
// the text of a value.
func (eb *builder) checkOpaque(op string, values ...*expression) {
	equality := slices.Contains([]string{"=", "<>", "!=", "in", "distinct", "count", "json_valid"}, op)
	for _, e := range values {
		if e.origin == nil || !e.origin.typ.opaque() {
			continue
		}
		t := &e.origin.typ
		eb.refuseIf(op == "order", op, "ORDER BY on a value of type "+t.name)
		eb.refuseIf(!equality, op, op+" on a value of type "+t.name)
		for _, other := range values {
			if other.literal && t.domain != nil && !t.domain.mysql {
				t.domain.label(other.eval(nil))
			}
		}
	}
}

// checkBlobs refuses a hexadecimal literal for a numeric column, where MySQL reads it as a number.
func (c *writeCompiler) checkBlobs(m *changing) {
	for _, row := range append([][]*expression{m.values}, m.rows...) {
		for i, e := range row {
			if col := &m.table.columns[m.columns[i]]; e != nil && e.textType() == blobType && col.typ.kind != Text {
				c.refuseIf(col.typ.domain == nil || col.typ.domain.unsigned, col.name, "a binary value for the "+col.typ.name+" column "+col.name)
			}
		}
	}
}

// unsignedResult makes e, which is a op b, fail as in MySQL if an unsigned operand gives a negative
// integer.
func (eb *builder) unsignedResult(e *expression, op string, a, b *expression) *expression {
	unsigned := func(x *expression) bool {
		return x.kind == Int && x.origin != nil && x.origin.typ.domain != nil && x.origin.typ.domain.unsigned
	}
	if !unsigned(a) && !unsigned(b) || op == "/" || op == "%" {
		return e
	}
	checked := *e
	checked.certain, checked.follows = false, false
	checked.origin = &attribute{typ: Type{kind: Int, bits: 64, domain: &domain{unsigned: true}}}
	checked.eval = func(f *frame) Value {
		v := e.eval(f)
		if v.kind == Int && v.n < 0 {
			raise(mysqlResultRange, "BIGINT UNSIGNED value is out of range")
		}
		return v
	}
	return &checked
}
