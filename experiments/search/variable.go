package search

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/shell"
	"interleave/internal/base/vary"
	"interleave/sim/spec"
	"interleave/workloads"
)

// Variable is one item of --vary or --fit.
type Variable struct {
	vary.Item
	// Matches has the one setting or workload parameter that the item names, or else OWNER.NAME for each protocol or policy
	// that has a parameter of that name.
	Matches []string
}

// Scope says what a command can vary.
type Scope struct {
	// Refuse returns why the command cannot vary a setting or a parameter, or nil if it can.
	Refuse func(name string) error
	Want   string   // describes the allowed names
	Extra  []string // names that only this command knows
}

// Resolve reads arguments of the form NAME,NAME or NAME=VALUES. If a name has several allowed meanings, a setting
// precedes a parameter of the runs' workload, which precedes a parameter of their protocols. A name may recur with
// other values.
func (scope Scope) Resolve(args []string, runs []spec.Run) (variables []Variable, _ error) {
	items, err := vary.Parse(args)
	if err != nil || items == nil {
		return nil, err
	}
	known := scope.knownNames(runs)
	for _, item := range items {
		all, err := vary.Match(item.Name, known)
		if err != nil {
			return nil, fmt.Errorf("%w: want %s", err, scope.Want)
		}
		v := Variable{item, slices.DeleteFunc(slices.Clone(all), func(name string) bool { return scope.Refuse(name) != nil })}
		switch {
		case len(v.Matches) == 0:
			return nil, scope.Refuse(all[0])
		case !strings.Contains(v.Matches[0], "."):
			v.Matches = v.Matches[:1]
		}
		if slices.ContainsFunc(variables, func(o Variable) bool { return o.Values == v.Values && slices.Equal(o.Matches, v.Matches) }) {
			return nil, fmt.Errorf("%s is named twice: want it once", item.Name)
		}
		variables = append(variables, v)
	}
	return variables, nil
}

// knownNames returns the names in the order of their precedence.
func (scope Scope) knownNames(runs []spec.Run) []string {
	var ofWorkloads, ofProtocols []string
	for _, w := range workloads.Workloads() {
		if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Workload == w.Name }) {
			ofWorkloads = append(ofWorkloads, param.Names(w.Params)...)
		}
	}
	for i := range runs {
		for _, owner := range runs[i].Policies().Owners() {
			for _, d := range owner.Params {
				if name := owner.Name + "." + d.Name; !slices.Contains(ofProtocols, name) {
					ofProtocols = append(ofProtocols, name)
				}
			}
		}
	}
	return slices.Concat(scope.Extra, spec.RunSettings(), ofWorkloads, ofProtocols)
}

// Alternatives returns the listed values of the variable, or else its usual ones, as alternatives to the run r of s.
// It returns none if r lacks the parameter.
func (v Variable) Alternatives(s *spec.Spec, r *spec.Run) ([]spec.Alternative, error) {
	for _, name := range v.Matches {
		if alternatives, err := s.AlternativesTo(r, name, v.Values); !errors.Is(err, spec.ErrNotUsed) {
			return alternatives, err
		}
	}
	return nil, nil
}

// Reference returns a change as a reference to its setting. Its text is a flag of simulate run.
func Reference(c spec.Change) message.Message {
	name, argument := names.Shown(c.Setting), c.Value
	if c.Param != "" {
		argument = c.Param + "=" + c.Value
	}
	flag := message.SettingValue(name, shell.Quote(argument))
	if slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == c.Setting && f.Kind == spec.KindBool }) {
		flag = message.Sprintf("%v%s", message.Setting(name), strings.TrimSuffix("="+c.Value, "=true"))
	}
	return message.Either(flag, message.SettingValue(name, argument))
}
