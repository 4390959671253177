package sql

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The date and time functions of MySQL and SQLite.

// asMySQLTime gives a string the type that MySQL infers from its form.
func (eb *builder) asMySQLTime(word string, e *expression) *expression {
	if e.timeType().kind != notTime {
		return e
	}
	eb.refuseIf(!e.literal, word, "under innodb, date arithmetic on a value that is not a date, a timestamp or a string literal")
	kind := date
	if strings.Contains(e.eval(nil).s, ":") {
		kind = timestamp
	}
	return e.asTimeOf(eb.withTimeType(&expression{}, kind))
}

// mysqlInterval compiles INTERVAL n UNIT, which the parser writes as mysql_interval(n, 'unit').
func (eb *builder) mysqlInterval(name string, args []*expression) *expression {
	return eb.intervalOf(args[0], eb.keyword(name, args[1]))
}

// dateAdd compiles date_add, date_sub, adddate and subdate. The last two also take a number of days.
func (eb *builder) dateAdd(name string, args []*expression) *expression {
	op, by := "+", args[1]
	if strings.Contains(name, "sub") {
		op = "-"
	}
	if by.kind != Interval && strings.HasSuffix(name, "date") {
		by = eb.intervalOf(by, "day")
	}
	eb.refuseIf(by.kind != Interval, name, "function "+name+" without an INTERVAL")
	e := eb.timeArithmetic(op, eb.asMySQLTime(name, args[0]), by)
	e.name = name
	return e
}

// mysqlTimeDiff compiles timestampdiff(unit, from, to) and datediff(to, from).
func (eb *builder) mysqlTimeDiff(name string, args []*expression) *expression {
	unit, truncation := intervalValue(0, 1, 0), 24*time.Hour
	if name == "datediff" {
		args = []*expression{args[1], args[0]}
	} else {
		unit, _ = intervalUnit(eb.keyword(name, args[0]))
		eb.refuseIf(unit.IsNull() || monthsOf(unit) > 0, name, "timestampdiff in months, quarters or years")
		args, truncation = args[1:], 0
	}
	for i, a := range args {
		args[i] = eb.asMySQLTime(name, a)
	}
	return eb.strict(name, Int, args, func(_ *frame, v []Value) Value {
		micros := func(v Value) int64 { return instant(v, timestamp).Truncate(truncation).UnixMicro() }
		return IntValue((micros(v[1]) - micros(v[0])) / unit.length())
	})
}

func (eb *builder) unixTimestamp(name string, args []*expression) *expression {
	if len(args) == 0 {
		args = append(args, eb.currentTime(name, timestamp, statementStart, 0))
	}
	args[0] = eb.asMySQLTime(name, args[0])
	return eb.strict(name, Null, args, func(_ *frame, v []Value) Value {
		at := instant(v[0], timestamp)
		if at.Nanosecond() == 0 || at.Unix() < 0 {
			return IntValue(max(at.Unix(), 0))
		}
		return newNumeric(at.UnixMicro(), 6)
	})
}

// sqliteFormats are the strftime formats that SQLite's other functions stand for.
var sqliteFormats = map[string]string{"datetime": "%Y-%m-%d %H:%M:%S", "date": "%Y-%m-%d", "time": "%H:%M:%S", "unixepoch": "%s"}

// sqliteTime compiles strftime(format, time, modifier…) and its shorthands.
func (eb *builder) sqliteTime(name string, args []*expression) *expression {
	if name != "strftime" {
		args = slices.Insert(args, 0, fixed(TextValue(sqliteFormats[name])))
	}
	if len(args) == 1 {
		args = append(args, fixed(TextValue("now")))
	}
	if args[1].isConstant() && strings.EqualFold(args[1].eval(nil).s, "now") {
		eb.noteClock()
	}
	kind, clock := Text, eb.clock
	if name == "unixepoch" {
		kind = Int
	}
	return eb.strict(name, kind, args, func(f *frame, v []Value) Value {
		var at time.Time
		modifiers := v[2:]
		switch {
		case strings.EqualFold(v[1].s, "now"):
			at = clock.now(f, statementStart).Truncate(time.Millisecond)
		case v[1].kind == Int && len(modifiers) > 0 && modifiers[0].s == "unixepoch":
			at, modifiers = time.Unix(v[1].n, 0).UTC(), modifiers[1:]
		default:
			at = instant(v[1], timestampTZ)
		}
		for _, m := range modifiers {
			at = applyModifier(at, strings.ToLower(m.String()))
		}
		return convert(TextValue(strftime(v[0].String(), at)), kind, name)
	})
}

var sqliteShift = regexp.MustCompile(`^([+-]?\d+(?:\.\d+)?) +(second|minute|hour|day|month|year)s?$`)

// applyModifier applies one of SQLite's modifiers. Unlike the other systems, it carries a day that
// the resulting month lacks into the next one.
func applyModifier(at time.Time, modifier string) time.Time {
	switch modifier {
	case "utc", "localtime":
		return at
	case "start of day", "start of month", "start of year":
		unit, _ := intervalUnit(strings.TrimPrefix(modifier, "start of "))
		return truncateTime(at, unit)
	}
	m := sqliteShift.FindStringSubmatch(modifier)
	if m == nil || (m[2] == "month" || m[2] == "year") && strings.Contains(m[1], ".") {
		panic(refusal(-1, "the date modifier "+TextValue(modifier).Literal()))
	}
	by := parseInterval(modifier)
	return shift(at.AddDate(0, monthsOf(by), 0), withoutMonths(by))
}

var strftimeLayouts = map[byte]string{
	'Y': "2006", 'm': "01", 'd': "02", 'H': "15", 'M': "04", 'S': "05", 'f': "05.000", 'F': time.DateOnly, 'T': time.TimeOnly,
}

func strftime(format string, at time.Time) string {
	formatTime(at, date) // checks the range
	var b strings.Builder
	for i := 0; i < len(format); i++ {
		if format[i] != '%' {
			b.WriteByte(format[i])
			continue
		}
		switch i++; {
		case i < len(format) && format[i] == 's':
			b.WriteString(strconv.FormatInt(at.Unix(), 10))
		case i < len(format) && strftimeLayouts[format[i]] != "":
			b.WriteString(at.Format(strftimeLayouts[format[i]]))
		default:
			panic(refusal(-1, "the strftime format "+TextValue(format).Literal()))
		}
	}
	return b.String()
}
