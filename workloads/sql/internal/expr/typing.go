package expr

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// Several SQL types share one value.Kind. This file detects the cases in which that could change a result.

// TextType returns the name of e's type if that is a non-string type represented as text, such as date or uuid.
// Otherwise it returns "".
func (e *Expr) TextType() string {
	if e.Origin == nil || e.Kind != value.Text {
		return ""
	}
	if name := e.Origin.Type.Name; name != "text" && !strings.HasPrefix(name, "character") {
		name, _, _ = strings.Cut(name, " ")
		return name
	}
	return ""
}

// InheritType gives e the type of from, if from has a TextType. It is used when e returns from's value unchanged.
func (e *Expr) InheritType(from *Expr) {
	if from.TextType() != "" {
		e.Origin = &Attribute{Type: from.Origin.Type}
	}
}

var uuidForm = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// NeedsConversion reports whether a server may change e's text when it converts it to typ.
func (e *Expr) NeedsConversion(typ string) bool {
	if value.TimeKinds[typ] != value.NotTime { // the simulator converts dates and times too
		return false
	}
	if e.Literal {
		text := e.Eval(nil).Text()
		if typ == "uuid" {
			return !uuidForm.MatchString(text)
		}
		return text != "{}" && text != "[]"
	}
	return e.Kind != value.Null && e.TextType() != typ
}

// NoteKeptAsText adds the caveat that the values of a type are neither validated nor converted.
func (eb *Builder) NoteKeptAsText(typ string) {
	if typ == value.EnumType || typ == value.BlobType { // these types are simulated exactly
		return
	}
	eb.SchemaCaveat(diag.Postgres|diag.InnoDB, typ+" values are stored and compared as written, without validation or conversion")
}

// checkComparison reports the deviations in comparing the given values with each other.
func (eb *Builder) checkComparison(op string, values ...*Expr) {
	eb.CheckOpaque(op, values...)
	at := slices.IndexFunc(values, func(e *Expr) bool { return e.Origin != nil })
	if at < 0 {
		return
	}
	column := values[at]
	typ := column.TextType()
	for _, e := range values {
		switch {
		case typ != "" && e.NeedsConversion(typ):
			eb.NoteKeptAsText(typ)
		case column.Origin.Type.BlankPadded && e.Literal && strings.HasSuffix(e.Eval(nil).Text(), " "):
			eb.RefuseOn(diag.Postgres|diag.InnoDB, op, "comparing char(n) with trailing spaces")
		case column.Origin.Type.Name == "real":
			eb.Caveat(diag.Postgres|diag.InnoDB, "real values are compared in double precision")
		case column.Kind == value.Text && value.IsNumber(e.Kind) && !eb.ConvertsStrings(values...):
			eb.Unsupported(op, "comparing text with a number")
		}
	}
}

func (c *Compiler) checkArithmetic(op string, a, b *Expr) {
	for _, x := range []*Expr{a, b} {
		c.RefuseIf(x.TextType() != "", op, "operator "+op+" on "+x.TextType())
		// Such a value may be a date from a subquery in FROM.
		c.RefuseIf(x.Kind == value.Text && x.Origin == nil && !x.Literal, op, "operator "+op+" on a computed date, time or text")
		if x.Kind == value.Numeric {
			c.Caveat(diag.SQLite, PrecisionCaveat)
		}
		if x.Kind == value.Numeric && op == "/" && !c.UsesDecimalDivision() {
			c.Caveat(diag.AllSystems, "a decimal quotient has up to 16 decimal places; a server may keep more or fewer")
		}
	}
	c.RefuseIf(a.Literal && b.Literal, op, "operator "+op+" on two strings")
}

// castValue implements an explicit cast. Unlike Type.Coerce, it truncates a string that is too long.
func castValue(t *value.Type, f *Frame, v value.Value) value.Value {
	if t.Kind == value.Text && t.Size > 0 && !v.IsNull() {
		text := []rune(value.Convert(v, value.Text, t.Name).Text())
		if (len(text) > t.Size || t.BlankPadded && strings.HasSuffix(v.Text(), " ")) && f.semantics().RefusesShorteningCasts {
			panic(diag.Refusal(-1, "under "+f.Env.DialectName()+", a cast to char or varchar(n) that shortens its value"))
		}
		v = value.NewText(string(text[:min(len(text), t.Size)]))
	}
	return t.Coerce(v)
}

// checkConversion reports the deviations in casting or assigning e to the type of col.
func (eb *Builder) checkConversion(col *Attribute, e *Expr) {
	if typ := (&Expr{Kind: col.Type.Kind, Origin: col}).TextType(); typ != "" && e.NeedsConversion(typ) {
		eb.NoteKeptAsText(typ)
	}
	if col.Type.Kind == value.Int && (e.Kind == value.Numeric || e.Kind == value.Float) && !e.Integral {
		eb.RefuseOn(diag.SQLite, col.Name, "converting a fraction to an integer")
	}
}

// CheckAssignment reports the deviations in assigning e to a column. A nil e stands for the column's default, and
// is not checked.
func (eb *Builder) CheckAssignment(col *Attribute, e *Expr) {
	if e == nil {
		return
	}
	eb.checkConversion(col, e)
	to := col.Type.Kind
	if !e.Literal && e.Kind != value.Null && to != value.Text && to != e.Kind && !(value.IsNumber(to) && value.IsNumber(e.Kind)) {
		eb.RefuseOn(diag.Postgres, col.Name, "assigning "+e.Kind.String()+" to the "+col.Type.Name+" column "+col.Name)
	}
}

// unifyBranches gives the result of CASE, COALESCE, GREATEST or LEAST the common kind of its branches.
func (eb *Builder) unifyBranches(e *Expr, branches []*Expr) *Expr {
	e.Kind = commonKind(branches)
	mixed := false
	for _, b := range branches {
		if b.Kind == value.Null || e.Kind == value.Null || b.Kind == e.Kind {
			e.InheritType(b)
			continue
		}
		mixed = true
		if !value.IsNumber(eb.AsNumber(b).Kind) || !value.IsNumber(e.Kind) {
			eb.RefuseIf(!b.Literal, e.Name, strings.ToUpper(e.Name)+" with values of different types")
			eb.RefuseOn(diag.InnoDB|diag.SQLite, e.Name, strings.ToUpper(e.Name)+" with values of different types")
		}
	}
	if eval, kind := e.Eval, e.Kind; mixed {
		e.Eval = func(f *Frame) value.Value { return value.Convert(eval(f), kind, kind.String()) }
		e.Infallible = false
	}
	if eb.Semantics.PadsDecimals {
		e = e.withPlacesOf(branches)
	}
	if widest := WidestTime(branches...); widest.TimeType().Kind != value.NotTime {
		e.Origin = nil // the branches may have different types
		return e.AsTimeOf(widest)
	}
	return e
}

// CheckValues gives the numbers in a VALUES column their common kind, and refuses other mixtures.
func (eb *Builder) CheckValues(rows [][]*Expr) {
	for i := range rows[0] {
		kind, widest := value.Null, rows[0][i]
		for _, row := range rows {
			widest = WidestTime(widest, row[i])
			if k := row[i].Kind; k != value.Null {
				if kind != value.Null && k != kind && !(value.IsNumber(k) && value.IsNumber(kind)) {
					eb.RefuseOn(diag.AllSystems, "values", "a VALUES column of mixed types")
				}
				kind = max(kind, k)
			}
		}
		for _, row := range rows {
			row[i] = row[i].AsTimeOf(widest)
			if e := row[i]; value.IsNumber(e.Kind) && e.Kind != kind {
				row[i] = eb.derive(row[i:i+1], e.Name, func(f *Frame) value.Value {
					if f.semantics().DynamicTyping {
						return e.Eval(f)
					}
					return value.Convert(e.Eval(f), kind, kind.String())
				})
				row[i].Kind = kind
			}
		}
	}
}

// checkInteger checks the integer result v of x op y against the dialect's integer types. narrow and widened
// are the operands' Expr.Is32Bit and Expr.Widened.
func (f *Frame) checkInteger(op byte, x, y, v int64, narrow, widened bool) {
	if narrow && (v > math.MaxInt32 || v < math.MinInt32) && f.semantics().SizedIntegers {
		diag.Raise(diag.OutOfRange, "integer out of range")
	}
	if op == '/' && widened && x%y != 0 && f.semantics().SizedIntegers {
		panic(diag.Refusal(-1, "dividing the result of floor, ceil, round, div or sum(bigint) with a remainder, without a cast to numeric or bigint,"))
	}
	if op == '/' && x%y != 0 && f.semantics().DecimalDivision {
		panic(diag.Refusal(-1, "under innodb, integer division with a remainder"))
	}
}

// AsNumber converts a boolean to 0 or 1 in MySQL and SQLite, which have no boolean type.
func (eb *Builder) AsNumber(e *Expr) *Expr {
	if e.Kind != value.Bool || !eb.Semantics.NumericBooleans {
		return e
	}
	number := *e
	number.Kind, number.Eval = value.Int, func(f *Frame) value.Value { return value.Convert(e.Eval(f), value.Int, "integer") }
	return &number
}

// PrecisionCaveat applies to fractions in a dialect that computes them differently.
const PrecisionCaveat = "fractions are computed and printed as in PostgreSQL, not as in MySQL or SQLite"

// CheckOpaque refuses an operator, function or clause whose result would be wrong if computed on
// the text of a value.
func (eb *Builder) CheckOpaque(op string, values ...*Expr) {
	equality := slices.Contains([]string{"=", "<>", "!=", "in", "distinct", "count", "json_valid"}, op)
	for _, e := range values {
		if e.Origin == nil || !e.Origin.Type.Opaque() {
			continue
		}
		t := &e.Origin.Type
		eb.RefuseIf(op == "order", op, "ORDER BY on a value of type "+t.Name)
		eb.RefuseIf(!equality, op, op+" on a value of type "+t.Name)
		for _, other := range values {
			if other.Literal && t.Domain != nil && !t.Domain.IgnoresCase {
				t.Domain.Label(other.Eval(nil))
			}
		}
	}
}
