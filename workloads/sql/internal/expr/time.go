package expr

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// TimeType returns the date or time type of e. If e is not a date or time, the result's Kind is NotTime.
func (e *Expr) TimeType() value.TimeType {
	if e.Origin == nil {
		return value.TimeType{}
	}
	return e.Origin.Type.Time.WithoutPrecision()
}

// WidestTime returns the expression with the widest date or time type, which is the type that the other
// expressions are converted to.
func WidestTime(values ...*Expr) *Expr {
	return slices.MaxFunc(values, func(a, b *Expr) int { return cmp.Compare(a.TimeType().Kind, b.TimeType().Kind) })
}

// AsTimeOf converts e to the date or time type of other, if other has such a type. The conversion happens at run
// time, when the dialect is known.
func (e *Expr) AsTimeOf(other *Expr) *Expr {
	t := other.TimeType()
	if t.Kind == value.NotTime || t.Kind == e.TimeType().Kind || e.Kind != value.Text && e.Kind != value.Null {
		return e
	}
	converted := *e
	converted.Kind, converted.Literal = value.Text, false
	converted.Infallible = e.Infallible && e.Relations == 0
	converted.InheritType(other)
	var from, to value.Value // caches the last conversion, because a scan converts the same value for every row
	converted.Eval = func(f *Frame) value.Value {
		v := e.Eval(f)
		if v != from {
			if t.Kind == value.Date && f.semantics().ComparesDatesAsTimestamps && strings.Contains(v.Text(), ":") && !strings.HasSuffix(v.Text(), " 00:00:00") {
				panic(diag.Refusal(-1, "under innodb, comparing a date with "+v.Literal()))
			}
			to = t.Convert(v)
			from = v
		}
		return to
	}
	return &converted
}

var timeTypeNames = [...]string{value.TimeOfDay: "time", value.Date: "date", value.Timestamp: "timestamp", value.TimestampTZ: "timestamptz"}

// withTimeType gives e a date or time type. SQLite has none, and keeps such values as text.
func (eb *Builder) withTimeType(e *Expr, kind value.TimeKind) *Expr {
	if e.Kind = value.Text; !eb.Semantics.TextTimes {
		e.Origin = &Attribute{Type: value.BuiltinTypes[timeTypeNames[kind]]}
		e.Origin.Type.Time = eb.Times.TypeOf(kind, nil)
	}
	return e
}

func (e *Expr) isTemporal() bool {
	return e.Kind == value.Interval || e.TimeType().Kind != value.NotTime
}

// timeArithmetic compiles a op b, where at least one operand is a date, a time or an interval.
func (eb *Builder) timeArithmetic(op string, a, b *Expr) *Expr {
	eb.RefuseUnder(diag.SQLite, op, "operator "+op+" on a date or time")
	if op == "+" && (b.TimeType().Kind != value.NotTime || a.Kind == value.Interval && b.Kind == value.Text) {
		a, b = b, a
	}
	if eb.Semantics.IntervalArithmeticOnly {
		eb.RefuseIf(b.Kind != value.Interval || op != "+" && op != "-", op, "under innodb, date arithmetic other than adding or subtracting an INTERVAL")
		a = eb.inferTime(op, a)
	}
	kind := a.TimeType().Kind
	switch {
	case kind == value.NotTime && b.TimeType().Kind == value.NotTime:
		return eb.intervalOperator(op, a, b)
	case op == "-" && (b.TimeType().Kind != value.NotTime || b.Literal):
		return eb.timeDifference(a, b)
	case op != "+" && op != "-":
	case kind == value.Date && (b.Kind == value.Int || b.Kind == value.Null):
		return eb.shiftTime(op, a, eb.intervalOf(b, "day"), value.Date)
	case b.Kind == value.Interval || b.Kind == value.Null || b.Literal && kind != value.Date:
		if kind == value.Date && !(b.wholeDays && eb.Semantics.IntervalArithmeticOnly) {
			kind = value.Timestamp
		}
		return eb.shiftTime(op, a, CoerceLiterals(b, LiteralValue(value.NewInterval(0, 0, 0)))[0], kind)
	}
	eb.Unsupported(op, "operator "+op+" on these date or time types")
	return nil
}

func (eb *Builder) shiftTime(op string, at, by *Expr, result value.TimeKind) *Expr {
	kind := at.TimeType().Kind
	if kind == value.TimeOfDay {
		eb.RefuseUnder(diag.InnoDB, op, "arithmetic on a TIME value")
	}
	return eb.withTimeType(eb.strict("?column?", value.Text, []*Expr{at, by}, func(_ *Frame, v []value.Value) value.Value {
		if op == "-" && v[1].Kind() == value.Interval {
			v[1] = value.NegateInterval(v[1])
		}
		return value.FromTime(value.AddInterval(value.ToTime(v[0], kind), v[1]), result)
	}), result)
}

// timeDifference compiles a - b: days between dates, and otherwise an interval.
func (eb *Builder) timeDifference(a, b *Expr) *Expr {
	for _, x := range []*Expr{a, b} {
		eb.RefuseIf(!x.Literal && x.Kind != value.Null && x.TimeType().Kind == value.NotTime, "-", "operator - on these date or time types")
	}
	eb.RefuseIf(a.TimeType().Kind == value.TimeOfDay || b.TimeType().Kind == value.TimeOfDay, "-", "subtracting a time of day")
	both := CoerceLiterals(a, b)
	kind, result := both[0].TimeType().Kind, value.Interval
	if kind == value.Date {
		result = value.Int
	}
	return eb.strict("?column?", result, both, func(_ *Frame, v []value.Value) value.Value {
		micros := value.ToTime(v[0], kind).UnixMicro() - value.ToTime(v[1], kind).UnixMicro()
		if kind == value.Date {
			return value.NewInt(micros / value.MicrosPerDay)
		}
		return value.NewInterval(0, micros/value.MicrosPerDay, micros%value.MicrosPerDay)
	})
}

func (eb *Builder) intervalOperator(op string, a, b *Expr) *Expr {
	like := LiteralValue(value.NewFloat(0)) // the type to which a string literal is converted
	if op == "+" || op == "-" {
		like = LiteralValue(value.NewInterval(0, 0, 0))
	}
	both := []*Expr{a, b}
	for i, x := range both {
		if x.Literal {
			both[i] = CoerceLiterals(x, like)[0]
		}
	}
	return eb.strict("?column?", value.Interval, both, func(_ *Frame, v []value.Value) value.Value { return value.IntervalArithmetic(op[0], v[0], v[1]) })
}

// timeArgument returns the date or time type of a function's argument.
func (eb *Builder) timeArgument(function string, e *Expr) value.TimeKind {
	kind := e.TimeType().Kind
	eb.RefuseIf(kind == value.NotTime || kind == value.TimeOfDay, function, "function "+function+" on a value that is not a date or timestamp")
	return kind
}

// keyword returns the lower-case text of a function argument, which must be a string literal.
func (eb *Builder) keyword(function string, e *Expr) string {
	eb.RefuseIf(!e.Literal, function, "function "+function+" with a computed unit or time zone")
	return strings.ToLower(e.Eval(nil).Text())
}

var timeFields = map[string]func(time.Time) int{
	"year": time.Time.Year, "month": func(t time.Time) int { return int(t.Month()) }, "day": time.Time.Day,
	"hour": time.Time.Hour, "minute": time.Time.Minute,
}

// extract compiles EXTRACT and date_part.
func extract(eb *Builder, name string, args []*Expr) *Expr {
	field, kind := eb.keyword(name, args[0]), value.NotTime
	if args[1].Kind != value.Interval || field != "epoch" {
		kind = eb.timeArgument(name, args[1])
	}
	of := timeFields[field]
	eb.RefuseIf(of == nil && field != "epoch" || kind == value.Date && (field == "hour" || field == "minute"), name, "extracting "+field+" from this type")
	if field == "epoch" {
		eb.RefuseUnder(diag.InnoDB, name, "extracting epoch")
	}
	result := value.Numeric
	if name == "date_part" {
		result = value.Float
	}
	return eb.strict(name, result, args[1:], func(_ *Frame, v []value.Value) value.Value {
		var n value.Value
		switch {
		case kind == value.NotTime: // the epoch of an interval, in which a year has 365.25 days
			n = value.NewNumeric(value.IntervalMicros(v[0])+int64(value.MonthsOf(v[0])/12)*(value.MicrosPerDay*21/4), 6)
		case of != nil:
			n = value.NewInt(int64(of(value.ToTime(v[0], kind))))
		case kind == value.Date:
			n = value.NewInt(value.ToTime(v[0], kind).Unix())
		default:
			n = value.NewNumeric(value.ToTime(v[0], kind).UnixMicro(), 6)
		}
		return value.Convert(n, result, name)
	})
}

func dateTrunc(eb *Builder, name string, args []*Expr) *Expr {
	unit, ok := value.IntervalUnit(eb.keyword(name, args[0]))
	eb.RefuseIf(!ok, name, "date_trunc to this unit")
	kind := eb.timeArgument(name, args[1])
	if kind == value.Date {
		kind = value.TimestampTZ
	}
	return eb.withTimeType(eb.strict(name, value.Text, args[1:], func(_ *Frame, v []value.Value) value.Value {
		return value.FromTime(value.TruncateTime(value.ToTime(v[0], kind), unit), kind)
	}), kind)
}

// atTimeZone compiles AT TIME ZONE, which adds or removes the zone.
func atTimeZone(eb *Builder, name string, args []*Expr) *Expr {
	eb.RefuseIf(eb.keyword(name, args[0]) != "utc", "zone", "a time zone other than UTC")
	kind, result := eb.timeArgument(name, args[1]), value.Timestamp
	if kind == value.Timestamp {
		result = value.TimestampTZ
	}
	return eb.withTimeType(eb.strict(name, value.Text, args[1:], func(_ *Frame, v []value.Value) value.Value { return value.FromTime(value.ToTime(v[0], kind), result) }), result)
}

// fromEpoch compiles to_timestamp and from_unixtime.
func fromEpoch(eb *Builder, name string, args []*Expr) *Expr {
	kind := value.TimestampTZ
	if name == "from_unixtime" {
		kind = value.Timestamp
	}
	return eb.withTimeType(eb.strict(name, value.Text, []*Expr{eb.intervalOf(args[0], "second")}, func(_ *Frame, v []value.Value) value.Value {
		if kind == value.Timestamp && v[0].Int() < 0 {
			return value.Value{}
		}
		return value.FromTime(time.UnixMicro(v[0].Int()).UTC(), kind)
	}), kind)
}

// dateOf compiles date(x).
func dateOf(eb *Builder, name string, args []*Expr) *Expr {
	if eb.Semantics.TextTimes {
		return sqliteTime(eb, name, args)
	}
	eb.RefuseIf(len(args) != 1, name, "function date with modifiers")
	return eb.withTimeType(eb.strict(name, value.Text, args, func(_ *Frame, v []value.Value) value.Value {
		return value.FromTime(value.ToTime(v[0], value.Timestamp), value.Date)
	}), value.Date)
}
