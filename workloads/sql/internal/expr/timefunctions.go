package expr

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// This file has the date and time functions of MySQL and SQLite.

// inferTime gives a string the type that MySQL infers from its form.
func (eb *Builder) inferTime(word string, e *Expr) *Expr {
	if e.TimeType().Kind != value.NotTime {
		return e
	}
	eb.RefuseIf(!e.Literal, word, "under innodb, date arithmetic on a value that is not a date, a timestamp or a string literal")
	kind := value.Date
	if strings.Contains(e.Eval(nil).Text(), ":") {
		kind = value.Timestamp
	}
	return e.AsTimeOf(eb.withTimeType(&Expr{}, kind))
}

// mysqlInterval compiles INTERVAL n UNIT, which the parser writes as mysql_interval(n, 'unit').
func mysqlInterval(eb *Builder, name string, args []*Expr) *Expr {
	return eb.intervalOf(args[0], eb.keyword(name, args[1]))
}

// dateAdd compiles date_add, date_sub, adddate and subdate. The last two also take a number of days.
func dateAdd(eb *Builder, name string, args []*Expr) *Expr {
	op, by := "+", args[1]
	if strings.Contains(name, "sub") {
		op = "-"
	}
	if by.Kind != value.Interval && strings.HasSuffix(name, "date") {
		by = eb.intervalOf(by, "day")
	}
	eb.RefuseIf(by.Kind != value.Interval, name, "function "+name+" without an INTERVAL")
	e := eb.timeArithmetic(op, eb.inferTime(name, args[0]), by)
	e.Name = name
	return e
}

// mysqlTimeDiff compiles timestampdiff(unit, from, to) and datediff(to, from).
func mysqlTimeDiff(eb *Builder, name string, args []*Expr) *Expr {
	unit, truncation := value.NewInterval(0, 1, 0), 24*time.Hour
	if name == "datediff" {
		args = []*Expr{args[1], args[0]}
	} else {
		unit, _ = value.IntervalUnit(eb.keyword(name, args[0]))
		eb.RefuseIf(unit.IsNull() || value.MonthsOf(unit) > 0, name, "timestampdiff in months, quarters or years")
		args, truncation = args[1:], 0
	}
	for i, a := range args {
		args[i] = eb.inferTime(name, a)
	}
	return eb.strict(name, value.Int, args, func(_ *Frame, v []value.Value) value.Value {
		micros := func(v value.Value) int64 { return value.ToTime(v, value.Timestamp).Truncate(truncation).UnixMicro() }
		return value.NewInt((micros(v[1]) - micros(v[0])) / value.IntervalMicros(unit))
	})
}

func unixTimestamp(eb *Builder, name string, args []*Expr) *Expr {
	if len(args) == 0 {
		args = append(args, eb.currentTime(name, value.Timestamp, StatementStart, 0))
	}
	args[0] = eb.inferTime(name, args[0])
	return eb.strict(name, value.Null, args, func(_ *Frame, v []value.Value) value.Value {
		at := value.ToTime(v[0], value.Timestamp)
		if at.Nanosecond() == 0 || at.Unix() < 0 {
			return value.NewInt(max(at.Unix(), 0))
		}
		return value.NewNumeric(at.UnixMicro(), 6)
	})
}

// sqliteFormats maps SQLite's date and time functions to their equivalent strftime formats.
var sqliteFormats = map[string]string{"datetime": "%Y-%m-%d %H:%M:%S", "date": "%Y-%m-%d", "time": "%H:%M:%S", "unixepoch": "%s"}

// sqliteTime compiles strftime(format, time, modifier…) and its shorthands.
func sqliteTime(eb *Builder, name string, args []*Expr) *Expr {
	if name != "strftime" {
		args = slices.Insert(args, 0, LiteralValue(value.NewText(sqliteFormats[name])))
	}
	if len(args) == 1 {
		args = append(args, LiteralValue(value.NewText("now")))
	}
	if args[1].IsConstant() && strings.EqualFold(args[1].Eval(nil).Text(), "now") {
		eb.noteClock()
	}
	kind, clock := value.Text, eb.Clock
	if name == "unixepoch" {
		kind = value.Int
	}
	return eb.strict(name, kind, args, func(f *Frame, v []value.Value) value.Value {
		var at time.Time
		modifiers := v[2:]
		switch {
		case strings.EqualFold(v[1].Text(), "now"):
			at = clock.now(f, StatementStart).Truncate(time.Millisecond)
		case v[1].Kind() == value.Int && len(modifiers) > 0 && modifiers[0].Text() == "unixepoch":
			at, modifiers = time.Unix(v[1].Int(), 0).UTC(), modifiers[1:]
		default:
			at = value.ToTime(v[1], value.TimestampTZ)
		}
		for _, m := range modifiers {
			at = applyModifier(at, strings.ToLower(m.String()))
		}
		return value.Convert(value.NewText(strftime(v[0].String(), at)), kind, name)
	})
}

var sqliteShift = regexp.MustCompile(`^([+-]?\d+(?:\.\d+)?) +(second|minute|hour|day|month|year)s?$`)

// applyModifier applies one of SQLite's date modifiers. Unlike in the other systems, a day beyond the end of
// the resulting month overflows into the next month.
func applyModifier(at time.Time, modifier string) time.Time {
	switch modifier {
	case "utc", "localtime":
		return at
	case "start of day", "start of month", "start of year":
		unit, _ := value.IntervalUnit(strings.TrimPrefix(modifier, "start of "))
		return value.TruncateTime(at, unit)
	}
	m := sqliteShift.FindStringSubmatch(modifier)
	if m == nil || (m[2] == "month" || m[2] == "year") && strings.Contains(m[1], ".") {
		panic(diag.Refusal(-1, "the date modifier "+value.NewText(modifier).Literal()))
	}
	by := value.ParseInterval(modifier)
	return value.AddInterval(at.AddDate(0, value.MonthsOf(by), 0), value.WithoutMonths(by))
}

var strftimeLayouts = map[byte]string{
	'Y': "2006", 'm': "01", 'd': "02", 'H': "15", 'M': "04", 'S': "05", 'f': "05.000", 'F': time.DateOnly, 'T': time.TimeOnly,
}

func strftime(format string, at time.Time) string {
	value.FromTime(at, value.Date) // refuses a year that is out of range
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
			panic(diag.Refusal(-1, "the strftime format "+value.NewText(format).Literal()))
		}
	}
	return b.String()
}
