package value

import (
	"slices"
	"strconv"
	"strings"

	"interleave/workloads/sql/internal/diag"
)

// Type is the data type of a column or a cast.
type Type struct {
	Kind        Kind
	Name        string // used in messages
	Bits        uint8  // the width of an Int
	Size        int    // the maximum length of a Text or precision of a Numeric, or 0 if unlimited
	Scale       int    // the scale of a Numeric, or -1 if each value keeps its own
	BlankPadded bool   // the type is char(n)
	Time        TimeType
	Domain      *Domain // further rules for the values; may be nil
}

// BuiltinTypes holds PostgreSQL's types, by their internal names.
var BuiltinTypes = map[string]Type{
	"int2": {Kind: Int, Bits: 16, Name: "smallint"}, "int4": {Kind: Int, Bits: 32, Name: "integer"}, "int8": {Kind: Int, Bits: 64, Name: "bigint"},
	"numeric": {Kind: Numeric, Scale: -1, Name: "numeric"}, "float4": {Kind: Float, Name: "real"}, "float8": {Kind: Float, Name: "double precision"},
	"bool": {Kind: Bool, Name: "boolean"}, "text": {Kind: Text, Name: "text"}, "varchar": {Kind: Text, Name: "character varying"},
	"bpchar": {Kind: Text, Name: "character", BlankPadded: true}, "char": {Kind: Text, Name: "character", BlankPadded: true}, "name": {Kind: Text, Name: "text"},
	"timestamp": {Kind: Text, Name: "timestamp without time zone"}, "timestamptz": {Kind: Text, Name: "timestamp with time zone"},
	"date": {Kind: Text, Name: "date"}, "time": {Kind: Text, Name: "time without time zone"}, "uuid": {Kind: Text, Name: "uuid"},
}

// SerialTypes maps the serial types to their integer types.
var SerialTypes = map[string]string{
	"smallserial": "int2", "serial2": "int2", "serial": "int4", "serial4": "int4", "bigserial": "int8", "serial8": "int8",
}

// Coerce converts v to the type, as an assignment to a column does. It raises an error if v does not fit.
func (t *Type) Coerce(v Value) Value {
	if v.IsNull() {
		return v
	}
	if t.Domain != nil {
		return t.Domain.coerce(*t, v)
	}
	v = Convert(v, t.Kind, t.Name)
	switch t.Kind {
	case Int:
		if t.Bits < 64 && v.n>>(t.Bits-1) != v.n>>63 {
			diag.Raise(diag.OutOfRange, "%s out of range", t.Name)
		}
	case Numeric:
		if t.Scale >= 0 {
			v = Rescale(v, t.Scale)
			if t.Size > 0 && len(strings.TrimLeft(strconv.FormatInt(v.n, 10), "-")) > t.Size {
				diag.Raise(diag.OutOfRange, "numeric field overflow")
			}
		}
	case Text:
		v = t.Time.Convert(v)
		if t.Size > 0 && len([]rune(v.s)) > t.Size {
			if cut := []rune(v.s); strings.TrimRight(string(cut[t.Size:]), " ") != "" {
				diag.Raise(diag.TooLong, "value too long for type %s(%d)", t.Name, t.Size)
			} else {
				v.s = string(cut[:t.Size])
			}
		}
		if t.BlankPadded { // trailing spaces are insignificant
			v.s = strings.TrimRight(v.s, " ")
		}
	default:
	}
	return v
}

func trimBlanks(s string) string { return strings.TrimRight(s, " ") }

// The names of two types whose values are represented as Text.
const (
	EnumType = "enum"
	BlobType = "blob" // a binary string in MySQL or SQLite
)

// OpaqueTypes are the types whose values are kept as written. They can only be stored, read and tested for
// equality.
var OpaqueTypes = strings.Fields(`json jsonb xml bytea array set inet inet4 inet6 cidr macaddr tsvector hstore timetz oid interval`)

// Opaque reports whether the values of the type can only be stored, read and tested for equality.
func (t *Type) Opaque() bool { return t.Name == EnumType || slices.Contains(OpaqueTypes, t.Name) }

// MySQL's errors for values that a type cannot represent.
const (
	mysqlColumnRange diag.Code = "1264"
	mysqlTruncated   diag.Code = "1265"
	MySQLResultRange diag.Code = "1690"
)

// Domain holds the rules of a type that its kind does not imply.
type Domain struct {
	Labels      []string // the values of an enum
	IgnoresCase bool     // the labels match regardless of case

	Unsigned   bool
	BitString  bool // the type is BIT(n), which interprets a string as its bytes
	ZeroPadded int  // the length of BINARY(n)
	Untyped    bool // a SQLite column that keeps any value as it is
}

// coerce implements Type.Coerce for a value that is not null.
func (d *Domain) coerce(t Type, v Value) Value {
	t.Domain = nil
	switch {
	case d.Untyped:
		return v
	case t.Name == EnumType:
		return d.Label(v)
	case d.BitString && v.kind == Text && len(v.s) <= 8:
		n := int64(0)
		for _, b := range []byte(v.s) {
			n = n<<8 | int64(b)
		}
		v = NewInt(n)
	}
	if v = t.Coerce(v); (d.Unsigned || d.BitString) && Compare(v, NewInt(0)) < 0 {
		if t.Name == "unsigned" { // MySQL would wrap the value around
			panic(diag.Refusal(-1, "casting a negative number to UNSIGNED"))
		}
		diag.Raise(mysqlColumnRange, "out of range value for type %s", t.Name)
	}
	if len(v.s) < d.ZeroPadded {
		v.s += strings.Repeat("\x00", d.ZeroPadded-len(v.s))
	}
	return v
}

// Label returns the label of an enum that v denotes, or raises an error.
func (d *Domain) Label(v Value) Value {
	if v.kind != Text {
		panic(diag.Refusal(-1, "a number as the value of an enum"))
	}
	at := slices.Index(d.Labels, v.s)
	if at < 0 && d.IgnoresCase {
		at = slices.IndexFunc(d.Labels, func(label string) bool { return strings.EqualFold(label, trimBlanks(v.s)) })
	}
	switch {
	case at >= 0:
		return NewText(d.Labels[at])
	case !d.IgnoresCase:
		diag.Raise(diag.InvalidText, "invalid input value for enum: %q", v.s)
	case Parse(v.s).kind == Int:
		panic(diag.Refusal(-1, "a number as the value of an enum"))
	}
	panic(diag.Errorf(mysqlTruncated, "data truncated: %q is not a value of the enum", v.s))
}
