package expr

import (
	"fmt"
	"time"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/message"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// DefaultStart is the date and time at which a run starts, in UTC.
const DefaultStart = "2027-01-01 00:00:00"

// ParseStart parses the date and time at which a run starts.
func ParseStart(text string) (time.Time, error) {
	at, ok := value.TimeType{Kind: value.TimestampTZ}.Parse(text)
	if !ok || at.Year() < 1970 || at.Year() > 9000 {
		return time.Time{}, fmt.Errorf("start-time: %q: want a date and time from 1970 to 9000, such as %s", text, DefaultStart)
	}
	return at, nil
}

var defaultStart, _ = ParseStart(DefaultStart)

// Clock maps virtual time to dates.
type Clock struct {
	Start   time.Time            // the zero time selects DefaultStart
	Elapsed func() time.Duration // if nil, the clock stays at Start
}

func (k *Clock) at(elapsed time.Duration) time.Time {
	if k.Start.IsZero() {
		return defaultStart.Add(elapsed)
	}
	return k.Start.Add(elapsed)
}

// Moment is the point in a transaction at which a function reads the clock.
type Moment uint8

// The moments.
const (
	TransactionStart Moment = iota
	StatementStart
	evaluation
)

// now returns the time at the given moment. Outside a session, as when initial rows are computed from their
// keys, it returns the clock's initial time (--start-time).
func (k *Clock) now(f *Frame, when Moment) time.Time {
	var elapsed time.Duration
	if f.hasEnv() {
		if when == TransactionStart && !f.Env.Semantics().TransactionClock {
			when = StatementStart
		}
		elapsed = f.Env.Elapsed(when)
	}
	return k.at(elapsed).Truncate(time.Microsecond)
}

// Caveat is that of a statement that reads the clock.
func (k *Clock) Caveat() message.Message {
	return message.Sprintf("the clock starts at %s UTC (%v) and follows virtual time", k.at(0).Format(value.TimeLayouts[value.Timestamp]), message.Setting("start-time"))
}

func (eb *Builder) noteClock() { eb.SettingCaveat(diag.AllSystems, eb.Clock.Caveat(), true) }

// currentTime compiles an expression that reads the clock. digits is the number of fractional digits, or -1 for
// the dialect's default. See Semantics.ZonedClock.
func (eb *Builder) currentTime(name string, kind value.TimeKind, when Moment, digits int) *Expr {
	eb.noteClock()
	clock, rounds := eb.Clock, eb.Semantics.ZonedClock
	if !rounds {
		kind, digits = min(kind, value.Timestamp), max(digits, 0)
	}
	var unit time.Duration
	if digits >= 0 {
		unit = eb.Times.TypeOf(kind, []int{digits}).Unit
	}
	e := &Expr{Name: name, Infallible: true, Eval: func(f *Frame) value.Value {
		at := clock.now(f, when)
		if rounds {
			return value.FromTime(at.Round(unit), kind)
		}
		return value.FromTime(at.Truncate(unit), kind)
	}}
	return eb.withTimeType(e, kind)
}

// valueFunction compiles CURRENT_TIMESTAMP and the other functions without parentheses.
func (c *Compiler) valueFunction(n *nodes.SQLValueFunction) *Expr {
	switch n.Op {
	case nodes.SVFOP_CURRENT_DATE:
		return c.Build.currentTime("current_date", value.Date, TransactionStart, -1)
	case nodes.SVFOP_CURRENT_TIMESTAMP:
		return c.Build.currentTime("current_timestamp", value.TimestampTZ, TransactionStart, -1)
	case nodes.SVFOP_CURRENT_TIMESTAMP_N:
		return c.Build.currentTime("current_timestamp", value.TimestampTZ, TransactionStart, int(n.Typmod))
	case nodes.SVFOP_LOCALTIMESTAMP:
		return c.Build.currentTime("localtimestamp", value.Timestamp, TransactionStart, -1)
	case nodes.SVFOP_LOCALTIMESTAMP_N:
		return c.Build.currentTime("localtimestamp", value.Timestamp, TransactionStart, int(n.Typmod))
	}
	c.Unsupported("", "a SQL value function other than CURRENT_TIMESTAMP, LOCALTIMESTAMP or CURRENT_DATE")
	return nil
}

// clockFunction returns the compile function of now() or a similar function. In MySQL, these functions accept a
// precision argument.
func clockFunction(kind value.TimeKind, when Moment) func(*Builder, string, []*Expr) *Expr {
	return func(c *Builder, name string, args []*Expr) *Expr {
		if len(args) == 0 {
			return c.currentTime(name, kind, when, -1)
		}
		c.RefuseUnder(diag.Postgres, name, name+" with an argument")
		c.RefuseIf(args[0].Kind != value.Int || !args[0].IsConstant(), name, "a precision that is not an integer constant")
		return c.currentTime(name, kind, when, int(args[0].Eval(nil).Int()))
	}
}
