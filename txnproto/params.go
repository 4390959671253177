package txnproto

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/sim/rng"
)

// Param declares a parameter of a protocol or workload. Its flag, help, schema and validation are
// derived from it. Users set it with --param PROTOCOL.NAME=VALUE, and tune and fuzz choose values too.
type Param struct {
	Name    string
	Kind    ParamKind
	Default string
	// Choices are the allowed values of a ParamChoice, or typical values of a ParamString. A
	// ParamString with Choices can be swept, by giving a list of values.
	Choices []string
	Min     float64 // lower bound of a ParamInt, ParamFloat or ParamDuration (in nanoseconds)
	Max     float64 // upper bound; if both are 0, numbers are unbounded and durations end at rng.LongestParam
	Help    string  // one line
	Dist    bool    // the ParamString is a distribution of durations, and can be swept
}

// bounds returns the allowed range, if the parameter has one.
func (d Param) bounds() (least, most float64, bounded bool) {
	switch {
	case d.Min != 0 || d.Max != 0:
		return d.Min, d.Max, true
	case d.Kind == ParamDuration:
		return 0, float64(rng.LongestParam), true
	default:
		return 0, 0, false
	}
}

func (d Param) check(v string) error {
	var x float64
	var err error
	switch d.Kind {
	case ParamInt:
		var n int64
		n, err = strconv.ParseInt(v, 10, 64)
		x = float64(n)
	case ParamFloat:
		x, err = strconv.ParseFloat(v, 64)
	case ParamBool:
		_, err = strconv.ParseBool(v)
	case ParamDuration:
		var t time.Duration
		t, err = time.ParseDuration(v)
		x = float64(t)
	case ParamChoice:
		for _, c := range d.Choices {
			if c == v {
				return nil
			}
		}
		return fmt.Errorf("%q is not one of %s", v, strings.Join(d.Choices, ", "))
	case ParamString:
		if v == "" {
			err = errors.New("empty")
		}
	default:
		panic("txnproto: unknown parameter kind")
	}
	if err != nil {
		return fmt.Errorf("%q: want %s", v, d.Allowed())
	}
	number := d.Kind == ParamInt || d.Kind == ParamFloat || d.Kind == ParamDuration
	if least, most, bounded := d.bounds(); number && bounded && !(x >= least && x <= most) {
		return fmt.Errorf("%s: want %s", v, d.Allowed())
	}
	return nil
}

// standardForm normalizes user input, such as 10k or OLDEST. It returns v if the result is invalid.
func (d Param) standardForm(v string) string {
	standard := v
	switch d.Kind {
	case ParamInt, ParamFloat:
		if standard = input.Number(v); d.Kind == ParamFloat && d.Max == 1 {
			standard = input.Fraction(v)
		}
	case ParamBool:
		standard = input.Bool(v)
	case ParamDuration:
		standard = input.Duration(v)
	case ParamChoice:
		standard = input.Choice(v, d.Choices)
	default:
	}
	if d.check(standard) != nil {
		return v
	}
	return standard
}

// Canonical returns the canonical spelling of a value, such as 1ms for 1000us. An invalid value is
// returned unchanged.
func (d Param) Canonical(v string) string {
	if v = d.standardForm(v); d.check(v) != nil {
		return v
	}
	switch d.Kind { // check has parsed the value, so these cannot fail
	case ParamInt:
		n, _ := strconv.ParseInt(v, 10, 64)
		return strconv.FormatInt(n, 10)
	case ParamFloat:
		x, _ := strconv.ParseFloat(v, 64)
		return strconv.FormatFloat(x, 'g', -1, 64)
	case ParamBool:
		b, _ := strconv.ParseBool(v)
		return strconv.FormatBool(b)
	case ParamDuration:
		t, _ := time.ParseDuration(v)
		return units.Duration(t)
	default:
		return v
	}
}

// Allowed describes the valid values, for help and error messages.
func (d Param) Allowed() string {
	bounds := ""
	least, most, bounded := d.bounds()
	if bounded {
		bounds = " from " + strconv.FormatFloat(least, 'f', -1, 64) + " to " + strconv.FormatFloat(most, 'f', -1, 64)
	}
	switch d.Kind {
	case ParamInt:
		return "an integer" + bounds
	case ParamFloat:
		return "a number" + bounds
	case ParamBool:
		return "true or false"
	case ParamDuration:
		return "a duration from " + units.Duration(time.Duration(least)) + " to " + units.Duration(time.Duration(most))
	case ParamChoice:
		return "one of " + strings.Join(d.Choices, ", ")
	case ParamString:
		return "text"
	default:
		panic("txnproto: unknown parameter kind")
	}
}

// ParamKind is the type of a parameter's value.
type ParamKind uint8

// The kinds.
const (
	ParamInt ParamKind = iota
	ParamFloat
	ParamBool
	ParamDuration
	ParamChoice
	ParamString
)

// Params holds validated parameter values, including defaults. An accessor panics unless a parameter
// of that name and kind is declared.
type Params struct {
	defs   []Param
	values map[string]string
	given  []string // names of the parameters that were set explicitly
}

// Given reports whether a parameter was set explicitly, if only to its default.
func (p Params) Given(name string) bool { return slices.Contains(p.given, name) }

// With returns a copy in which a parameter has another value. It does not change
// what Given reports. REQUIRES: the parameter allows value.
func (p Params) With(name, value string) Params {
	if d, ok := p.def(name); !ok || d.check(value) != nil {
		panic("txnproto: parameter " + name + " cannot be " + value)
	}
	p.values = maps.Clone(p.values)
	p.values[name] = value
	return p
}

func (p Params) def(name string) (Param, bool) {
	for _, d := range p.defs {
		if d.Name == name {
			return d, true
		}
	}
	return Param{}, false
}

func (p Params) get(name string, k ParamKind) string {
	d, ok := p.def(name)
	if !ok || d.Kind != k {
		panic("txnproto: no such parameter: " + name)
	}
	return p.values[name]
}

// Int returns a ParamInt's value.
func (p Params) Int(name string) int {
	n, err := strconv.Atoi(p.get(name, ParamInt))
	return must(n, err)
}

// Float returns a ParamFloat's value.
func (p Params) Float(name string) float64 {
	x, err := strconv.ParseFloat(p.get(name, ParamFloat), 64)
	return must(x, err)
}

// Bool returns a ParamBool's value.
func (p Params) Bool(name string) bool {
	b, err := strconv.ParseBool(p.get(name, ParamBool))
	return must(b, err)
}

// Duration returns a ParamDuration's value.
func (p Params) Duration(name string) time.Duration {
	d, err := time.ParseDuration(p.get(name, ParamDuration))
	return must(d, err)
}

// Choice returns a ParamChoice's value.
func (p Params) Choice(name string) string { return p.get(name, ParamChoice) }

// String returns a ParamString's value.
func (p Params) String(name string) string { return p.get(name, ParamString) }

// NewParams checks given values against their definitions. The error names the
// parameter, the value and what is allowed.
func NewParams(owner string, defs []Param, given map[string]string) (Params, error) {
	p := Params{defs: defs, values: map[string]string{}}
	for _, d := range defs {
		p.values[d.Name] = d.Default
	}
	names := make([]string, 0, len(given))
	for n := range given { // order: sorted below
		names = append(names, n)
	}
	sort.Strings(names)
	known := make([]string, len(defs))
	for i := range defs {
		known[i] = defs[i].Name
	}
	for _, n := range names {
		d, ok := p.def(input.Choice(n, known))
		if !ok {
			if len(known) == 0 {
				return p, fmt.Errorf("%s: unknown parameter %q: it takes no parameters", owner, n)
			}
			return p, fmt.Errorf("%s: unknown parameter %q: want one of %s", owner, n, strings.Join(known, ", "))
		}
		value := d.standardForm(given[n])
		if err := d.check(value); err != nil {
			return p, fmt.Errorf("%s: parameter %s: %w", owner, n, err)
		}
		p.values[d.Name], p.given = value, append(p.given, d.Name)
	}
	return p, nil
}

func must[T any](v T, err error) T {
	if err != nil {
		panic("txnproto: invalid default value: " + err.Error())
	}
	return v
}
