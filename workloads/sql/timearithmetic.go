package sql

import (
	"strings"
	"time"
)

var timeTypeNames = [...]string{timeOfDay: "time", date: "date", timestamp: "timestamp", timestampTZ: "timestamptz"}

// withTimeType gives e a date or time type. SQLite has none, and keeps such values as text.
func (eb *builder) withTimeType(e *expression, kind timeKind) *expression {
	if e.kind = Text; !eb.semantics.TextTimes {
		e.origin = &attribute{typ: types[timeTypeNames[kind]]}
		e.origin.typ.time = eb.times.typeOf(kind, nil)
	}
	return e
}

func formatTime(at time.Time, kind timeKind) Value {
	if at.Year() < 1 || at.Year() > 9999 {
		panic(refusal(-1, "a date outside the years 1 to 9999"))
	}
	return TextValue(at.Format(timeLayouts[kind]))
}

// instant reads a value of a date or time type.
func instant(v Value, kind timeKind) time.Time {
	at, ok := timeType{kind: kind}.parse(strings.TrimSpace(v.s))
	if !ok {
		panic(refusal(-1, "computing with the date or time "+v.Literal()))
	}
	return at
}

// shift adds an interval. A day that the resulting month lacks becomes its last one.
func shift(at time.Time, by Value) time.Time {
	if by.kind != Interval {
		panic(refusal(-1, "adding "+by.Literal()+" to a date or time without a cast"))
	}
	moved := at.AddDate(0, int(by.months), 0)
	if moved.Day() != at.Day() {
		moved = moved.AddDate(0, 0, -moved.Day())
	}
	return time.UnixMicro(moved.UnixMicro() + int64(by.days)*microsPerDay + by.n).UTC()
}

func (e *expression) isTemporal() bool { return e.kind == Interval || e.timeType().kind != notTime }

// timeArithmetic compiles an operator of which an operand is a date, a time or an interval.
func (eb *builder) timeArithmetic(op string, a, b *expression) *expression {
	eb.refuseUnder(onSQLite, op, "operator "+op+" on a date or time")
	if op == "+" && (b.timeType().kind != notTime || a.kind == Interval && b.kind == Text) {
		a, b = b, a
	}
	if eb.semantics.IntervalArithmeticOnly {
		eb.refuseIf(b.kind != Interval || op != "+" && op != "-", op, "under innodb, date arithmetic other than adding or subtracting an INTERVAL")
		a = eb.asMySQLTime(op, a)
	}
	kind := a.timeType().kind
	switch {
	case kind == notTime && b.timeType().kind == notTime:
		return eb.intervalOperator(op, a, b)
	case op == "-" && (b.timeType().kind != notTime || b.literal):
		return eb.timeDifference(a, b)
	case op != "+" && op != "-":
	case kind == date && (b.kind == Int || b.kind == Null):
		return eb.shifted(op, a, eb.intervalOf(b, "day"), date)
	case b.kind == Interval || b.kind == Null || b.literal && kind != date:
		if kind == date && !(b.wholeDays && eb.semantics.IntervalArithmeticOnly) {
			kind = timestamp
		}
		return eb.shifted(op, a, typed(b, fixed(intervalValue(0, 0, 0)))[0], kind)
	}
	eb.beyond(op, "operator "+op+" on these date or time types")
	return nil
}

func (eb *builder) shifted(op string, at, by *expression, result timeKind) *expression {
	kind := at.timeType().kind
	if kind == timeOfDay {
		eb.refuseUnder(onInnoDB, op, "arithmetic on a TIME value")
	}
	return eb.withTimeType(eb.strict("?column?", Text, []*expression{at, by}, func(_ *frame, v []Value) Value {
		if op == "-" && v[1].kind == Interval {
			v[1] = negateInterval(v[1])
		}
		return formatTime(shift(instant(v[0], kind), v[1]), result)
	}), result)
}

// timeDifference compiles a - b: days between dates, and otherwise an interval.
func (eb *builder) timeDifference(a, b *expression) *expression {
	for _, x := range []*expression{a, b} {
		eb.refuseIf(!x.literal && x.kind != Null && x.timeType().kind == notTime, "-", "operator - on these date or time types")
	}
	eb.refuseIf(a.timeType().kind == timeOfDay || b.timeType().kind == timeOfDay, "-", "subtracting a time of day")
	both := typed(a, b)
	kind, result := both[0].timeType().kind, Interval
	if kind == date {
		result = Int
	}
	return eb.strict("?column?", result, both, func(_ *frame, v []Value) Value {
		micros := instant(v[0], kind).UnixMicro() - instant(v[1], kind).UnixMicro()
		if kind == date {
			return IntValue(micros / microsPerDay)
		}
		return intervalValue(0, micros/microsPerDay, micros%microsPerDay)
	})
}

func (eb *builder) intervalOperator(op string, a, b *expression) *expression {
	like := fixed(FloatValue(0)) // what a literal becomes
	if op == "+" || op == "-" {
		like = fixed(intervalValue(0, 0, 0))
	}
	both := []*expression{a, b}
	for i, x := range both {
		if x.literal {
			both[i] = typed(x, like)[0]
		}
	}
	return eb.strict("?column?", Interval, both, func(_ *frame, v []Value) Value { return intervalArithmetic(op[0], v[0], v[1]) })
}

// timeArgument returns the date or time type of a function's argument.
func (eb *builder) timeArgument(function string, e *expression) timeKind {
	kind := e.timeType().kind
	eb.refuseIf(kind == notTime || kind == timeOfDay, function, "function "+function+" on a value that is not a date or timestamp")
	return kind
}

// keyword returns an argument that must be a string literal, in lower case.
func (eb *builder) keyword(function string, e *expression) string {
	eb.refuseIf(!e.literal, function, "function "+function+" with a computed unit or time zone")
	return strings.ToLower(e.eval(nil).s)
}

var timeFields = map[string]func(time.Time) int{
	"year": time.Time.Year, "month": func(t time.Time) int { return int(t.Month()) }, "day": time.Time.Day,
	"hour": time.Time.Hour, "minute": time.Time.Minute,
}

// extract compiles EXTRACT and date_part.
func (eb *builder) extract(name string, args []*expression) *expression {
	field, kind := eb.keyword(name, args[0]), notTime
	if args[1].kind != Interval || field != "epoch" {
		kind = eb.timeArgument(name, args[1])
	}
	of := timeFields[field]
	eb.refuseIf(of == nil && field != "epoch" || kind == date && (field == "hour" || field == "minute"), name, "extracting "+field+" from this type")
	if field == "epoch" {
		eb.refuseUnder(onInnoDB, name, "extracting epoch")
	}
	result := Numeric
	if name == "date_part" {
		result = Float
	}
	return eb.strict(name, result, args[1:], func(_ *frame, v []Value) Value {
		var n Value
		switch {
		case kind == notTime: // here a year has 365.25 days
			n = newNumeric(v[0].length()+int64(monthsOf(v[0])/12)*(microsPerDay*21/4), 6)
		case of != nil:
			n = IntValue(int64(of(instant(v[0], kind))))
		case kind == date:
			n = IntValue(instant(v[0], kind).Unix())
		default:
			n = newNumeric(instant(v[0], kind).UnixMicro(), 6)
		}
		return convert(n, result, name)
	})
}

// truncateTime returns the start of the year, month, week, day or smaller unit that contains at.
func truncateTime(at time.Time, unit Value) time.Time {
	if unit.months > 0 {
		return time.Date(at.Year(), at.Month()-(at.Month()-1)%time.Month(unit.months), 1, 0, 0, 0, 0, time.UTC)
	}
	return at.Truncate(time.Duration(unit.length()) * time.Microsecond) // the zero time is a Monday
}

func (eb *builder) dateTrunc(name string, args []*expression) *expression {
	unit, ok := intervalUnit(eb.keyword(name, args[0]))
	eb.refuseIf(!ok, name, "date_trunc to this unit")
	kind := eb.timeArgument(name, args[1])
	if kind == date {
		kind = timestampTZ
	}
	return eb.withTimeType(eb.strict(name, Text, args[1:], func(_ *frame, v []Value) Value {
		return formatTime(truncateTime(instant(v[0], kind), unit), kind)
	}), kind)
}

// atTimeZone compiles AT TIME ZONE, which adds or removes the zone.
func (eb *builder) atTimeZone(name string, args []*expression) *expression {
	eb.refuseIf(eb.keyword(name, args[0]) != "utc", "zone", "a time zone other than UTC")
	kind, result := eb.timeArgument(name, args[1]), timestamp
	if kind == timestamp {
		result = timestampTZ
	}
	return eb.withTimeType(eb.strict(name, Text, args[1:], func(_ *frame, v []Value) Value { return formatTime(instant(v[0], kind), result) }), result)
}

// fromEpoch compiles to_timestamp and from_unixtime.
func (eb *builder) fromEpoch(name string, args []*expression) *expression {
	kind := timestampTZ
	if name == "from_unixtime" {
		kind = timestamp
	}
	return eb.withTimeType(eb.strict(name, Text, []*expression{eb.intervalOf(args[0], "second")}, func(_ *frame, v []Value) Value {
		if kind == timestamp && v[0].n < 0 {
			return Value{}
		}
		return formatTime(time.UnixMicro(v[0].n).UTC(), kind)
	}), kind)
}

// dateOf compiles date(x).
func (eb *builder) dateOf(name string, args []*expression) *expression {
	if eb.semantics.TextTimes {
		return eb.sqliteTime(name, args)
	}
	eb.refuseIf(len(args) != 1, name, "function date with modifiers")
	return eb.withTimeType(eb.strict(name, Text, args, func(_ *frame, v []Value) Value { return formatTime(instant(v[0], timestamp), date) }), date)
}
