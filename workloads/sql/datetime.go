package sql

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Dates and times are text in PostgreSQL's output format, in which values of one type sort
// chronologically. SQLite has no such types and keeps the text as written.

// timeKind is a date or time type. Two kinds are compared as the greater one.
type timeKind uint8

const (
	notTime timeKind = iota
	timeOfDay
	date
	timestamp
	timestampTZ
)

var (
	timeLayouts = [...]string{
		timeOfDay: "15:04:05.999999", date: time.DateOnly,
		timestamp: "2006-01-02 15:04:05.999999", timestampTZ: "2006-01-02 15:04:05.999999-07",
	}
	timeKinds = map[string]timeKind{"time": timeOfDay, "date": date, "timestamp": timestamp, "timestamptz": timestampTZ}

	// isoTime captures the date, the hours and minutes, the seconds, and the offset's hours and minutes.
	isoTime = regexp.MustCompile(`^(\d{4}-\d\d?-\d\d?)(?:[ T](\d\d?:\d\d?)(:\d\d?(?:\.\d{1,6})?)? ?(?:Z|UTC|([+-](?:0\d|1[0-5]))(?::?([0-5]\d))?)?)?$`)
)

// timeType converts values to a date or time type.
type timeType struct {
	kind timeKind
	unit time.Duration // of the declared precision, or 0
	mode *timeMode
}

// timeMode says whether a database converts its dates and times. All its time types share it.
type timeMode struct {
	verbatim  bool // values are kept as written
	rewritten bool // a conversion has changed the text of a value
}

// convert returns v in the type's output format, or refuses it.
func (t timeType) convert(v Value) Value {
	if t.kind == notTime || v.IsNull() || t.mode.verbatim {
		return v
	}
	if t.kind != timeOfDay && (v.s == "infinity" || v.s == "-infinity") {
		return v
	}
	at, ok := t.parse(strings.TrimSpace(v.s))
	if !ok {
		panic(refusal(-1, "the date or time "+v.Literal()+" (want a valid one such as 2024-01-31 or 09:30:00)"))
	}
	text := at.Format(timeLayouts[t.kind])
	t.mode.rewritten = t.mode.rewritten || text != v.s
	return TextValue(text)
}

func (t timeType) parse(text string) (time.Time, bool) {
	if t.kind == timeOfDay && strings.Index(text, ":") <= 2 {
		text = "2000-01-01 " + text
	}
	// The output format is the most common input, and needs no regular expression.
	if plain := strings.TrimSuffix(text, "+00"); t.unit == 0 && len(plain) <= len(timeLayouts[timestamp]) && !strings.Contains(plain, ",") {
		if at, err := time.Parse(time.DateTime, plain); err == nil && at.Year() >= 1 {
			return at, true
		}
	}
	m := isoTime.FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false
	}
	if t.kind != timestampTZ { // the other types ignore an offset
		m[4], m[5] = "", ""
	}
	full := m[1] + " " + cmp.Or(m[2], "0:0") + cmp.Or(m[3], ":0") + cmp.Or(m[4], "+00") + cmp.Or(m[5], "00")
	at, err := time.ParseInLocation("2006-1-2 15:4:5-0700", full, time.UTC)
	if at = at.UTC(); t.unit > 0 && t.kind != timeOfDay && at.Year() < 2000 { // ties round away from 2000
		at = at.Add(-1)
	}
	rounded := at.Round(t.unit)
	return rounded, err == nil && rounded.Year() >= 1 && rounded.Year() <= 9999 && (t.kind != timeOfDay || rounded.Day() == at.Day())
}

// exact returns the type without its declared precision, which applies only to stored values.
func (t timeType) exact() timeType { return timeType{kind: t.kind, mode: t.mode} }

// typeOf returns the date or time type of a kind. precision holds the fractional digits, if declared.
func (m *timeMode) typeOf(kind timeKind, precision []int) timeType {
	t := timeType{kind: kind, mode: m}
	if len(precision) > 0 {
		t.unit = time.Second
		for range min(precision[0], 6) {
			t.unit /= 10
		}
	}
	return t
}

func (e *expression) timeType() timeType {
	if e.origin == nil {
		return timeType{}
	}
	return e.origin.typ.time.exact()
}

// widestTime returns the value whose date or time type the others are converted to.
func widestTime(values ...*expression) *expression {
	return slices.MaxFunc(values, func(a, b *expression) int { return cmp.Compare(a.timeType().kind, b.timeType().kind) })
}

// asTimeOf converts e to the date or time type of other, if it has one. The conversion happens at
// run time, when the dialect is known.
func (e *expression) asTimeOf(other *expression) *expression {
	t := other.timeType()
	if t.kind == notTime || t.kind == e.timeType().kind || e.kind != Text && e.kind != Null {
		return e
	}
	converted := *e
	converted.kind, converted.literal = Text, false
	converted.certain = e.certain && e.parts == 0
	converted.inheritType(other)
	var from, to Value // a scan converts the same value for every row
	converted.eval = func(f *frame) Value {
		v := e.eval(f)
		if v != from {
			if t.kind == date && f.semantics().ComparesDatesAsTimestamps && strings.Contains(v.s, ":") && !strings.HasSuffix(v.s, " 00:00:00") {
				panic(refusal(-1, "under innodb, comparing a date with "+v.Literal()))
			}
			to = t.convert(v)
			from = v
		}
		return to
	}
	return &converted
}
