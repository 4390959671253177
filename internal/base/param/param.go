// Package param declares, parses, validates and describes parameters. Protocols, workloads, key
// distributions and the settings of a run all use it. Other modules reach it through txnproto.Param.
//
// Values are passed as text. [Normalize] rewrites alternative spellings, such as 10k, in a standard form.
// [Parse] and [Check] accept only that form, and [Param.Canonical] gives equal values the same text.
//
// Help text is output only. Whatever a program needs to know about a parameter, such as its
// dependency on another, is a field of [Param], from which [Param.Description] renders the text.
package param

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/units"
)

// Param declares a parameter. The comment of txnproto.Param repeats these fields for go doc.
type Param struct {
	Name    string
	Kind    Kind
	Default string
	// Choices are the allowed values of a Choice, or typical values of a String. A String with
	// Choices can be swept, by giving a list of values.
	Choices []string
	Min     float64 // lower bound of a number or a duration (in nanoseconds)
	Max     float64 // upper bound; if both are 0, numbers are unbounded and durations end at MaxDuration
	Help    string  // one line, which does not repeat Requires
	Dist    bool    // the String is a distribution of durations, and can be swept

	MinOpen, MaxOpen bool      // Min or Max, respectively, is an exclusive bound (Float only)
	Requires         Condition // the parameter has an effect only if this holds; the zero value always holds
	// Needs has further conditions for the parameter to have an effect. Unlike Requires, they are not part of its help.
	Needs []*Need
	// Alternatives are the plausible values that simulate sensitivity tries. If it is nil, a protocol's parameter
	// gets every choice, or a quarter and four times its default; a workload's parameter stays fixed.
	Alternatives []string
	// Assumption says that a protocol's parameter describes the environment, such as the quality of its clocks, and not
	// the design. Unless it is set, simulate sensitivity varies the parameter only on request.
	Assumption bool
	// UnlimitedAtZero says that 0 removes the limit that a protocol's parameter sets. Charts and tables then put it last,
	// and call it unlimited, which is accepted as a value too.
	UnlimitedAtZero bool

	selectsGranting bool // see Granting
	orDuration      bool // see OrDuration
}

// OrDuration returns a Float that also accepts a positive duration, to which its bounds do not apply.
func OrDuration(d Param) Param {
	d.orDuration = true
	return d
}

// Kind is the type of a parameter's value.
type Kind uint8

// The kinds.
const (
	Int Kind = iota
	Float
	Bool
	Duration
	Choice
	String
	// Unsigned is a 64-bit integer without a sign, such as a seed. Only settings have this kind.
	Unsigned
)

// MaxDuration is the upper bound of a Duration parameter that declares no bounds.
const MaxDuration = 1000 * time.Hour

// Condition is a condition on the value of another parameter of the same protocol or workload.
type Condition struct {
	Param string
	Value string // in canonical form
	Above bool   // the parameter must be greater than Value, instead of equal to it
}

// String returns the condition as help shows it, such as "detect=interval".
func (c Condition) String() string {
	if c.Above {
		return c.Param + " above " + c.Value
	}
	return c.Param + "=" + c.Value
}

// Description returns the line of help to show: Help, preceded by Requires.
func (d Param) Description() string {
	if d.Requires.Param == "" {
		return d.Help
	}
	return "with " + d.Requires.String() + ": " + d.Help
}

// Allowed describes the valid values, for help and error messages.
func (d Param) Allowed() string {
	bounds, bounded := Bounds(d)
	suffix := ""
	switch {
	case bounds.MinOpen || bounds.MaxOpen:
		suffix = " in " + bounds.String()
	case bounded:
		suffix = " from " + formatBound(bounds.Min) + " to " + formatBound(bounds.Max)
	}
	if d.orDuration {
		suffix += ", or a duration such as 100ms"
	}
	switch d.Kind {
	case Int, Unsigned:
		return "an integer" + suffix
	case Float:
		return "a number" + suffix
	case Bool:
		return "true or false"
	case Duration:
		return "a duration from " + units.Duration(time.Duration(bounds.Min)) + " to " + units.Duration(time.Duration(bounds.Max))
	case Choice:
		return "one of " + strings.Join(Choices(d), ", ")
	case String:
		return "text"
	default:
		panic("param: unknown kind")
	}
}

// Interval is a range of numbers. MinOpen and MaxOpen make the respective bound exclusive.
type Interval struct {
	Min, Max         float64
	MinOpen, MaxOpen bool
}

// Bounds returns the allowed range of a numeric parameter, and whether it has one.
func Bounds(d Param) (Interval, bool) {
	switch {
	case d.Min != 0 || d.Max != 0:
		return Interval{d.Min, d.Max, d.MinOpen, d.MaxOpen}, true
	case d.Kind == Duration:
		return Interval{Max: float64(MaxDuration)}, true
	default:
		return Interval{}, false
	}
}

// Contains reports whether x is in the interval. It returns false for NaN.
func (i Interval) Contains(x float64) bool {
	return (x > i.Min || x == i.Min && !i.MinOpen) && (x < i.Max || x == i.Max && !i.MaxOpen)
}

// Check returns an error about the named parameter unless its value x is in the interval.
func (i Interval) Check(name string, x float64) error {
	if i.Contains(x) {
		return nil
	}
	return Errorf(name, "%s is %g: want a number in %s", name, x, i)
}

// String returns the interval in mathematical notation, such as "(0, 1]" or "[0, unbounded)".
func (i Interval) String() string {
	left, right, end := "[", "]", formatBound(i.Max)
	if i.MinOpen {
		left = "("
	}
	if i.MaxOpen {
		right = ")"
	}
	if math.IsInf(i.Max, 1) {
		end = "unbounded"
	}
	return left + strconv.FormatFloat(i.Min, 'g', -1, 64) + ", " + end + right
}

func formatBound(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// Names returns the names of the parameters, in order.
func Names(params []Param) []string {
	names := make([]string, len(params))
	for i := range params {
		names[i] = params[i].Name
	}
	return names
}

// Find returns the parameter with the given name, or nil.
func Find(params []Param, name string) *Param {
	for i := range params { // slices.IndexFunc would copy each Param, which is slow in a large sweep
		if params[i].Name == name {
			return &params[i]
		}
	}
	return nil
}

// Error is an error about the value of one parameter.
type Error struct {
	Param string
	Err   error
}

// Errorf returns an Error about the named parameter. The name is not added to the message.
func Errorf(name, format string, args ...any) error {
	return &Error{name, fmt.Errorf(format, args...)}
}

// Error implements error.
func (e *Error) Error() string { return e.Err.Error() }

// Unwrap returns the underlying error.
func (e *Error) Unwrap() error { return e.Err }
