package value

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"interleave/workloads/sql/internal/diag"
)

// Dates and times are text in PostgreSQL's output format, in which values of one type sort
// chronologically. SQLite has no such types and keeps the text as written.

// TimeKind is a date or time type. To compare values of two kinds, both are converted to the kind with the higher
// constant.
type TimeKind uint8

// The kinds of dates and times.
const (
	NotTime TimeKind = iota
	TimeOfDay
	Date
	Timestamp
	TimestampTZ
)

var (
	// TimeLayouts holds the output format of each kind.
	TimeLayouts = [...]string{
		TimeOfDay: "15:04:05.999999", Date: time.DateOnly,
		Timestamp: "2006-01-02 15:04:05.999999", TimestampTZ: "2006-01-02 15:04:05.999999-07",
	}
	// TimeKinds maps the names of the date and time types to their kinds.
	TimeKinds = map[string]TimeKind{"time": TimeOfDay, "date": Date, "timestamp": Timestamp, "timestamptz": TimestampTZ}

	// isoTime captures the date, the hours and minutes, the seconds, and the offset's hours and minutes.
	isoTime = regexp.MustCompile(`^(\d{4}-\d\d?-\d\d?)(?:[ T](\d\d?:\d\d?)(:\d\d?(?:\.\d{1,6})?)? ?(?:Z|UTC|([+-](?:0\d|1[0-5]))(?::?([0-5]\d))?)?)?$`)
)

// TimeType converts values to a date or time type.
type TimeType struct {
	Kind TimeKind
	Unit time.Duration // the resolution of the declared precision, or 0 if there is none
	mode *TimeMode
}

// TimeMode says whether a database converts its dates and times. All its time types share it.
type TimeMode struct {
	Verbatim  bool // values are kept as written
	Rewritten bool // a conversion has changed the text of a value
}

// Convert returns v in the type's output format, or refuses it.
func (t TimeType) Convert(v Value) Value {
	if t.Kind == NotTime || v.IsNull() || t.mode.Verbatim {
		return v
	}
	if t.Kind != TimeOfDay && (v.s == "infinity" || v.s == "-infinity") {
		return v
	}
	at, ok := t.Parse(strings.TrimSpace(v.s))
	if !ok {
		panic(diag.Refusal(-1, "the date or time "+v.Literal()+" (want a valid one such as 2024-01-31 or 09:30:00)"))
	}
	text := at.Format(TimeLayouts[t.Kind])
	t.mode.Rewritten = t.mode.Rewritten || text != v.s
	return NewText(text)
}

// Parse parses a date or time, and rounds it to the type's precision. It reports false if the text is invalid.
func (t TimeType) Parse(text string) (time.Time, bool) {
	if t.Kind == TimeOfDay && strings.Index(text, ":") <= 2 {
		text = "2000-01-01 " + text
	}
	// The output format is the most common input, and needs no regular expression.
	if plain := strings.TrimSuffix(text, "+00"); t.Unit == 0 && len(plain) <= len(TimeLayouts[Timestamp]) && !strings.Contains(plain, ",") {
		if at, err := time.Parse(time.DateTime, plain); err == nil && at.Year() >= 1 {
			return at, true
		}
	}
	m := isoTime.FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false
	}
	if t.Kind != TimestampTZ { // the other types ignore an offset
		m[4], m[5] = "", ""
	}
	full := m[1] + " " + cmp.Or(m[2], "0:0") + cmp.Or(m[3], ":0") + cmp.Or(m[4], "+00") + cmp.Or(m[5], "00")
	at, err := time.ParseInLocation("2006-1-2 15:4:5-0700", full, time.UTC)
	if at = at.UTC(); t.Unit > 0 && t.Kind != TimeOfDay && at.Year() < 2000 { // PostgreSQL rounds ties away from the year 2000
		at = at.Add(-1)
	}
	rounded := at.Round(t.Unit)
	return rounded, err == nil && rounded.Year() >= 1 && rounded.Year() <= 9999 && (t.Kind != TimeOfDay || rounded.Day() == at.Day())
}

// WithoutPrecision returns the type without its declared precision, which applies only to stored values.
func (t TimeType) WithoutPrecision() TimeType { return TimeType{Kind: t.Kind, mode: t.mode} }

// TypeOf returns the date or time type of a kind. precision holds the fractional digits, if declared.
func (m *TimeMode) TypeOf(kind TimeKind, precision []int) TimeType {
	t := TimeType{Kind: kind, mode: m}
	if len(precision) > 0 {
		t.Unit = time.Second
		for range min(precision[0], 6) {
			t.Unit /= 10
		}
	}
	return t
}

// FromTime formats a time as a value of the given kind. It refuses a year outside 1 to 9999.
func FromTime(at time.Time, kind TimeKind) Value {
	if at.Year() < 1 || at.Year() > 9999 {
		panic(diag.Refusal(-1, "a date outside the years 1 to 9999"))
	}
	return NewText(at.Format(TimeLayouts[kind]))
}

// ToTime parses a value of a date or time type.
func ToTime(v Value, kind TimeKind) time.Time {
	at, ok := TimeType{Kind: kind}.Parse(strings.TrimSpace(v.s))
	if !ok {
		panic(diag.Refusal(-1, "computing with the date or time "+v.Literal()))
	}
	return at
}

// AddInterval adds an interval to a time. A day beyond the end of the resulting month becomes its last day.
func AddInterval(at time.Time, by Value) time.Time {
	if by.kind != Interval {
		panic(diag.Refusal(-1, "adding "+by.Literal()+" to a date or time without a cast"))
	}
	moved := at.AddDate(0, int(by.months), 0)
	if moved.Day() != at.Day() {
		moved = moved.AddDate(0, 0, -moved.Day())
	}
	return time.UnixMicro(moved.UnixMicro() + int64(by.days)*MicrosPerDay + by.n).UTC()
}

// TruncateTime returns the start of the year, month, week, day or smaller unit that contains at.
func TruncateTime(at time.Time, unit Value) time.Time {
	if unit.months > 0 {
		return time.Date(at.Year(), at.Month()-(at.Month()-1)%time.Month(unit.months), 1, 0, 0, 0, 0, time.UTC)
	}
	return at.Truncate(time.Duration(IntervalMicros(unit)) * time.Microsecond) // the zero time is a Monday
}
