package sql

import (
	"math"
	"regexp"
	"slices"
	"strings"
)

// Values have fewer kinds than SQL has types. This file finds the places where that matters.

// textType returns the type of a value that is represented as text but is not a string, or "".
func (e *expression) textType() string {
	if e.origin == nil || e.kind != Text {
		return ""
	}
	if name := e.origin.typ.name; name != "text" && !strings.HasPrefix(name, "character") {
		name, _, _ = strings.Cut(name, " ")
		return name
	}
	return ""
}

// inheritType gives e the textType of a value that it passes on.
func (e *expression) inheritType(from *expression) {
	if from.textType() != "" {
		e.origin = &attribute{typ: from.origin.typ}
	}
}

var uuidForm = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// needsConversion reports whether a server may change e's text when it converts it to typ.
func (e *expression) needsConversion(typ string) bool {
	if timeKinds[typ] != notTime { // converted here too
		return false
	}
	if e.literal {
		text := e.eval(nil).s
		if typ == "uuid" {
			return !uuidForm.MatchString(text)
		}
		return text != "{}" && text != "[]"
	}
	return e.kind != Null && e.textType() != typ
}

func (eb *builder) keptAsText(typ string) {
	if typ == enumType || typ == blobType { // these are exact
		return
	}
	eb.schemaCaveat(onPostgres|onInnoDB, typ+" values are stored and compared as written, without validation or conversion")
}

// checkComparison examines values that are compared with each other.
func (eb *builder) checkComparison(op string, values ...*expression) {
	eb.checkOpaque(op, values...)
	at := slices.IndexFunc(values, func(e *expression) bool { return e.origin != nil })
	if at < 0 {
		return
	}
	column := values[at]
	typ := column.textType()
	for _, e := range values {
		switch {
		case typ != "" && e.needsConversion(typ):
			eb.keptAsText(typ)
		case column.origin.typ.pads && e.literal && strings.HasSuffix(e.eval(nil).s, " "):
			eb.refuseOn(onPostgres|onInnoDB, op, "comparing char(n) with trailing spaces")
		case column.origin.typ.name == "real":
			eb.caveat(onPostgres|onInnoDB, "real values are compared in double precision")
		case column.kind == Text && e.kind.isNumber():
			eb.beyond(op, "comparing text with a number")
		}
	}
}

func (c *exprCompiler) checkArithmetic(op string, a, b *expression) {
	for _, x := range []*expression{a, b} {
		c.refuseIf(x.textType() != "", op, "operator "+op+" on "+x.textType())
		// Such a value may be a date from a subquery in FROM.
		c.refuseIf(x.kind == Text && x.origin == nil && !x.literal, op, "operator "+op+" on a computed date, time or text")
		if x.kind == Numeric {
			c.caveat(onSQLite, precisionCaveat)
		}
		if x.kind == Numeric && op == "/" && !c.dividesAsMySQL() {
			c.caveat(onAll, "a decimal quotient has up to 16 decimal places; a server may keep more or fewer")
		}
	}
	c.refuseIf(a.literal && b.literal, op, "operator "+op+" on two strings")
}

// cast is take for an explicit cast, which truncates a string that is too long.
func (t *Type) cast(f *frame, v Value) Value {
	if t.kind == Text && t.most > 0 && !v.IsNull() {
		text := []rune(convert(v, Text, t.name).s)
		if (len(text) > t.most || t.pads && strings.HasSuffix(v.s, " ")) && f.semantics().RefusesShorteningCasts {
			panic(refusal(-1, "under "+f.run.DialectName()+", a cast to char or varchar(n) that shortens its value"))
		}
		v = TextValue(string(text[:min(len(text), t.most)]))
	}
	return t.take(v)
}

// checkConversion examines a value that is cast to, or stored in, the type of col.
func (eb *builder) checkConversion(col *attribute, e *expression) {
	if typ := (&expression{kind: col.typ.kind, origin: col}).textType(); typ != "" && e.needsConversion(typ) {
		eb.keptAsText(typ)
	}
	if col.typ.kind == Int && (e.kind == Numeric || e.kind == Float) && !e.rounded {
		eb.refuseOn(onSQLite, col.name, "converting a fraction to an integer")
	}
}

// checkAssignment examines a value for a column; nil is its default.
func (eb *builder) checkAssignment(col *attribute, e *expression) {
	if e == nil {
		return
	}
	eb.checkConversion(col, e)
	to := col.typ.kind
	if !e.literal && e.kind != Null && to != Text && to != e.kind && !(to.isNumber() && e.kind.isNumber()) {
		eb.refuseOn(onPostgres, col.name, "assigning "+e.kind.String()+" to the "+col.typ.name+" column "+col.name)
	}
}

// unify gives the result of CASE, COALESCE, GREATEST or LEAST the common kind of its branches.
func (eb *builder) unify(e *expression, branches []*expression) *expression {
	e.kind = common(branches)
	mixed := false
	for _, b := range branches {
		if b.kind == Null || e.kind == Null || b.kind == e.kind {
			e.inheritType(b)
			continue
		}
		mixed = true
		if !eb.asNumber(b).kind.isNumber() || !e.kind.isNumber() {
			eb.refuseIf(!b.literal, e.name, strings.ToUpper(e.name)+" with values of different types")
			eb.refuseOn(onInnoDB|onSQLite, e.name, strings.ToUpper(e.name)+" with values of different types")
		}
	}
	if eval, kind := e.eval, e.kind; mixed {
		e.eval = func(f *frame) Value { return convert(eval(f), kind, kind.String()) }
		e.certain = false
	}
	if eb.semantics.PadsDecimals {
		e = e.withPlacesOf(branches)
	}
	if widest := widestTime(branches...); widest.timeType().kind != notTime {
		e.origin = nil // the branches may have different types
		return e.asTimeOf(widest)
	}
	return e
}

// checkValues gives the numbers in a VALUES column their common kind, and refuses other mixtures.
func (eb *builder) checkValues(rows [][]*expression) {
	for i := range rows[0] {
		kind, widest := Null, rows[0][i]
		for _, row := range rows {
			widest = widestTime(widest, row[i])
			if k := row[i].kind; k != Null {
				if kind != Null && k != kind && !(k.isNumber() && kind.isNumber()) {
					eb.refuseOn(onAll, "values", "a VALUES column of mixed types")
				}
				kind = max(kind, k)
			}
		}
		for _, row := range rows {
			row[i] = row[i].asTimeOf(widest)
			if e := row[i]; e.kind.isNumber() && e.kind != kind {
				row[i] = eb.over(row[i:i+1], e.name, func(f *frame) Value {
					if f.semantics().DynamicTyping {
						return e.eval(f)
					}
					return convert(e.eval(f), kind, kind.String())
				})
				row[i].kind = kind
			}
		}
	}
}

// checkInteger examines the integer result v of x op y. See expression for the flags.
func (f *frame) checkInteger(op byte, x, y, v int64, narrow, widened bool) {
	if narrow && (v > math.MaxInt32 || v < math.MinInt32) && f.semantics().SizedIntegers {
		raise(OutOfRange, "integer out of range")
	}
	if op == '/' && widened && x%y != 0 && f.semantics().SizedIntegers {
		panic(refusal(-1, "dividing the result of floor, ceil, round, div or sum(bigint) with a remainder, without a cast to numeric or bigint,"))
	}
	if op == '/' && x%y != 0 && f.semantics().DecimalDivision {
		panic(refusal(-1, "under innodb, integer division with a remainder"))
	}
}

var specialNumber = regexp.MustCompile(`(?i)^[+-]?(nan|inf(inity)?|[\d.]+e[+-]?\d+|0[xob][\da-f_]+|\d+(_\d+)+|\d{19,})$`)

// refuseUnreadInput refuses text that parseValue cannot read, but PostgreSQL may.
func refuseUnreadInput(text string, k Kind) {
	abbreviated := slices.Contains([]string{"tr", "tru", "fa", "fal", "fals", "ye", "of"}, strings.ToLower(text))
	if k == Bool && abbreviated || k.isNumber() && specialNumber.MatchString(text) {
		panic(refusal(-1, "the "+k.String()+" input '"+text+"'"))
	}
}

// asNumber converts a boolean to 0 or 1 in MySQL and SQLite, which have no boolean type.
func (eb *builder) asNumber(e *expression) *expression {
	if e.kind != Bool || !eb.semantics.NumericBooleans {
		return e
	}
	number := *e
	number.kind, number.eval = Int, func(f *frame) Value { return convert(e.eval(f), Int, "integer") }
	return &number
}
