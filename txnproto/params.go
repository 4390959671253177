package txnproto

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/param"
)

// Param declares a parameter of a protocol or workload. Its flag, help, schema and validation are
// derived from it. Users set it with --param PROTOCOL.NAME=VALUE, and tune and fuzz choose values too.
//
// Its fields are:
//
//	Name        string
//	Kind        ParamKind
//	Default     string
//	Help        string          one line, which does not repeat Requires
//	Choices     []string        the allowed values of a ParamChoice, or typical values of a
//	                            ParamString, which can then be swept by giving a list of values
//	Min, Max    float64         the bounds of a ParamInt, ParamFloat or ParamDuration (in
//	                            nanoseconds); if both are 0, numbers are unbounded and durations
//	                            end at rng.LongestParam
//	MinOpen     bool            the bound Min of a ParamFloat is itself not allowed
//	MaxOpen     bool            likewise for Max
//	Dist        bool            the ParamString is a distribution of durations, and can be swept
//	Requires    ParamCondition  the parameter has an effect only if this holds; otherwise a value gets
//	                            a note, and tune does not vary it; the zero value always holds
//	Needs       []*ParamNeed    further conditions for an effect, such as those on the run's settings
//	Alternatives []string       the plausible values that simulate sensitivity tries; if it is nil, a
//	                            protocol's parameter gets every choice, or a quarter and four times its
//	                            default, and a workload's parameter stays fixed
//	Assumption  bool            a protocol's parameter describes the environment and not the design;
//	                            simulate sensitivity varies any other only on request
//	UnlimitedAtZero bool        0 removes the limit that a protocol's parameter sets, so charts put it last
//
// Its methods are:
//
//	Description() string        the line of help to show: Help, preceded by Requires
//	Allowed() string            describes the valid values, for help and error messages
//	Canonical(v string) string  the canonical spelling of a value, such as 1ms for 1000us; an
//	                            invalid value is returned unchanged
type Param = param.Param

// ParamCondition is a condition on the value of another parameter of the same protocol or workload.
// Its fields are:
//
//	Param  string  the name of the other parameter
//	Value  string  the value that it must have, in canonical form
//	Above  bool    it must be greater than Value, instead of equal to it
type ParamCondition = param.Condition

// ParamNeed is a condition without which a parameter has no effect. It must hold whenever the parameter
// could matter, because a note otherwise says that it does not. Its fields are:
//
//	On    string                    the other parameter, or the setting, that decides it
//	Want  string                    describes the condition, such as "a network of several zones"
//	Met   func(*ParamContext) bool  tests it
type ParamNeed = param.Need

// ParamContext is what a ParamNeed can know about a run:
//
//	Value(name string) string    the canonical value of a parameter of the same protocol or workload
//	Setting(name string) string  the value of a setting
//	Zones  int                   the number of zones of the network; at most 1 if it has none
type ParamContext = param.Context

// ParamKind is the type of a parameter's value.
type ParamKind = param.Kind

// The kinds.
const (
	ParamInt      = param.Int
	ParamFloat    = param.Float
	ParamBool     = param.Bool
	ParamDuration = param.Duration
	ParamChoice   = param.Choice
	ParamString   = param.String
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
	if d := param.Find(p.defs, name); d == nil || param.Check(*d, value) != nil {
		panic("txnproto: parameter " + name + " cannot be " + value)
	}
	p.values = maps.Clone(p.values)
	p.values[name] = value
	return p
}

// For returns the values for another list of parameters, such as that of a protocol on which one's own is built. Each takes
// its value from p if p has a parameter of that name and kind, with a value that it allows. The others have their
// defaults. A granting policy keeps its parameters.
func (p Params) For(defs []Param) Params {
	q, _ := NewParams("", defs, nil) // only given values can be invalid
	for _, d := range q.defs {
		own, value := param.Find(p.defs, d.Name), p.values[d.Name]
		if own == nil || own.Kind != d.Kind || param.SelectsGranting(*own) != param.SelectsGranting(d) || param.Check(d, value) != nil {
			continue
		}
		q.values[d.Name] = value
		for _, name := range p.given {
			if name == d.Name {
				q.given = append(q.given, name)
			} else if param.SelectsGranting(d) && strings.HasPrefix(name, value+".") {
				q.passOn(name, p.values[name])
			}
		}
	}
	return q
}

// passOn adds a parameter of the granting policy, which is validated when the policy is constructed.
func (p *Params) passOn(name, value string) {
	p.defs = append(slices.Clip(p.defs), Param{Name: name, Kind: ParamString})
	p.values[name], p.given = value, append(p.given, name)
}

func (p Params) get(name string, k ParamKind) string {
	if d := param.Find(p.defs, name); d == nil || d.Kind != k {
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

// Text returns the value of a parameter of any kind as text, or "" if there is no such parameter.
func (p Params) Text(name string) string { return p.values[name] }

// NewParams validates the given values against their declarations. The error names the
// parameter, the value and what is allowed. If the values select a granting policy, they may include its parameters,
// as POLICY.NAME.
func NewParams(owner string, defs []Param, given map[string]string) (Params, error) {
	defs = param.Unshadowed(defs)
	p := Params{defs: defs, values: map[string]string{}}
	for _, d := range defs {
		p.values[d.Name] = d.Default
	}
	if len(given) == 0 {
		return p, nil
	}
	known := param.Names(defs)
	for _, name := range slices.Sorted(maps.Keys(given)) {
		d := param.Find(defs, input.Choice(name, known))
		selectsOwner := func(s Param) bool {
			return param.SelectsGranting(s) && strings.HasPrefix(name, s.Canonical(cmp.Or(given[s.Name], s.Default))+".")
		}
		switch {
		case d == nil && slices.ContainsFunc(defs, selectsOwner):
			p.passOn(name, given[name])
			continue
		case len(known) == 0:
			return p, param.Errorf(name, "%s: unknown parameter %q: it takes no parameters", owner, name)
		case d == nil:
			return p, param.Errorf(name, "%s: unknown parameter %q: want one of %s", owner, name, strings.Join(known, ", "))
		}
		value, err := param.Accept(*d, given[name])
		if err != nil {
			return p, param.Errorf(d.Name, "%s: parameter %s: %w", owner, name, err)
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
