package sql

import (
	"fmt"
	"time"

	"github.com/pgplex/pgparser/nodes"
)

// DefaultStart is the date and time at which a run starts, in UTC.
const DefaultStart = "2027-01-01 00:00:00"

// ParseStart reads the date and time at which a run starts.
func ParseStart(text string) (time.Time, error) {
	at, ok := timeType{kind: timestampTZ}.parse(text)
	if !ok || at.Year() < 1970 || at.Year() > 9000 {
		return time.Time{}, fmt.Errorf("start-time: %q: want a date and time from 1970 to 9000, such as %s", text, DefaultStart)
	}
	return at, nil
}

var defaultStart, _ = ParseStart(DefaultStart)

// clock maps virtual time to dates.
type clock struct {
	start   time.Time            // zero: defaultStart
	elapsed func() time.Duration // nil: the clock stands at start
}

// SetStart sets the time at which the schema is loaded and the run starts. Call it before Exec. The
// zero time selects DefaultStart.
func (d *execDatabase) SetStart(at time.Time) { d.clock.start = at }

// SetClock makes now() and its relatives follow the virtual time since the start.
func (d *execDatabase) SetClock(elapsed func() time.Duration) { d.clock.elapsed = elapsed }

func (k *clock) at(elapsed time.Duration) time.Time {
	if k.start.IsZero() {
		return defaultStart.Add(elapsed)
	}
	return k.start.Add(elapsed)
}

// FreezeClock fixes the time that the session reads. A protocol that runs a transaction ahead, to
// predict its keys, needs both runs to read the same time.
func (s *execSession) FreezeClock(elapsed time.Duration) {
	s.statementTime, s.clockFrozen = elapsed, true
}

func (s *execSession) readClock() time.Duration {
	if s.clockFrozen || s.db.clock.elapsed == nil {
		return s.statementTime
	}
	return s.db.clock.elapsed()
}

// moment is the point in a transaction at which a function reads the clock.
type moment uint8

const (
	transactionStart moment = iota
	statementStart
	evaluation
)

// now reads the clock. Generated rows have no session, and see the start time.
func (k *clock) now(f *frame, when moment) time.Time {
	var elapsed time.Duration
	if f.hasEnv() {
		if when == transactionStart && !f.run.Semantics().TransactionClock {
			when = statementStart
		}
		elapsed = f.run.Elapsed(when)
	}
	return k.at(elapsed).Truncate(time.Microsecond)
}

func (eb *builder) noteClock() {
	eb.schemaCaveat(onAll, "the clock starts at "+eb.clock.at(0).Format(timeLayouts[timestamp])+" UTC (--start-time) and follows virtual time")
}

// currentTime compiles a reading of the clock with that many fractional digits; -1: the default.
// PostgreSQL rounds them. MySQL and SQLite truncate, have no time zone, and default to none.
func (eb *builder) currentTime(name string, kind timeKind, when moment, digits int) *expression {
	eb.noteClock()
	clock, rounds := eb.clock, eb.semantics.ZonedClock
	if !rounds {
		kind, digits = min(kind, timestamp), max(digits, 0)
	}
	var unit time.Duration
	if digits >= 0 {
		unit = eb.times.typeOf(kind, []int{digits}).unit
	}
	e := &expression{name: name, certain: true, eval: func(f *frame) Value {
		at := clock.now(f, when)
		if rounds {
			return formatTime(at.Round(unit), kind)
		}
		return formatTime(at.Truncate(unit), kind)
	}}
	return eb.withTimeType(e, kind)
}

// valueFunction compiles CURRENT_TIMESTAMP and the other functions without parentheses.
func (c *exprCompiler) valueFunction(n *nodes.SQLValueFunction) *expression {
	switch n.Op {
	case nodes.SVFOP_CURRENT_DATE:
		return c.build.currentTime("current_date", date, transactionStart, -1)
	case nodes.SVFOP_CURRENT_TIMESTAMP:
		return c.build.currentTime("current_timestamp", timestampTZ, transactionStart, -1)
	case nodes.SVFOP_CURRENT_TIMESTAMP_N:
		return c.build.currentTime("current_timestamp", timestampTZ, transactionStart, int(n.Typmod))
	case nodes.SVFOP_LOCALTIMESTAMP:
		return c.build.currentTime("localtimestamp", timestamp, transactionStart, -1)
	case nodes.SVFOP_LOCALTIMESTAMP_N:
		return c.build.currentTime("localtimestamp", timestamp, transactionStart, int(n.Typmod))
	}
	c.beyond("", "a SQL value function other than CURRENT_TIMESTAMP, LOCALTIMESTAMP or CURRENT_DATE")
	return nil
}

// clockFunction returns the compiler of now() or a relative. MySQL's take a precision.
func clockFunction(kind timeKind, when moment) func(*builder, string, []*expression) *expression {
	return func(c *builder, name string, args []*expression) *expression {
		if len(args) == 0 {
			return c.currentTime(name, kind, when, -1)
		}
		c.refuseUnder(onPostgres, name, name+" with an argument")
		c.refuseIf(args[0].kind != Int || !args[0].isConstant(), name, "a precision that is not an integer constant")
		return c.currentTime(name, kind, when, int(args[0].eval(nil).n))
	}
}
