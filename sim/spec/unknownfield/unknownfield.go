// Package unknownfield has the error for a setting that does not exist.
package unknownfield

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/workloads"
)

// Error names the unknown setting, and the most similar known one or "".
type Error struct{ Name, Nearest string }

// Error implements error.
func (e *Error) Error() string { return e.Message().String() }

// Message returns the error for either front end.
func (e *Error) Message() message.Message {
	var uses []string
	for _, setting := range []string{"workload-param", "param"} {
		if name, owners := e.AsParameter(setting); name != "" {
			uses = append(uses, fmt.Sprintf("a parameter of %s: want %q under %q", owners, name, setting))
		}
	}
	if uses != nil {
		if hints := names.Hints(e.Name, []string{e.Nearest}); len(hints) > 0 {
			uses = append(uses, fmt.Sprintf("use %q to %s", e.Nearest, hints[0].Purpose))
		}
		return message.Sprintf(`unknown field "%s": it is %s`, e.Name, strings.Join(uses, "; or "))
	}
	if e.Nearest != "" {
		return message.Sprintf(`unknown field "%s": did you mean "%s"?`, e.Name, e.Nearest)
	}
	return message.Sprintf(`unknown field "%s"%v`, e.Name, message.CommandLineOnly(": see simulate schema for the valid fields"))
}

// AsParameter returns the name that the setting param or workload-param has for the unknown one, and a phrase for the
// protocols or workloads that have this parameter. Both are "" if none has.
func (e *Error) AsParameter(setting string) (name, owners string) {
	typed := strings.TrimPrefix(e.Name, setting+".")
	var candidates []string
	params, noun := map[string][]param.Param{}, "other workload"
	if setting == "param" {
		noun = "other protocol"
		for _, p := range txnproto.AllProtocols() {
			candidates, params[p.Name] = append(candidates, p.Name), p.Params
		}
	} else {
		for _, w := range workloads.Workloads() {
			candidates, params[w.Name] = append(candidates, w.Name), w.Params
		}
	}
	if owner, short, _ := strings.Cut(typed, "."); slices.Contains(candidates, owner) && short != "" {
		candidates, typed = []string{owner}, short
	}
	var known []string
	for _, owner := range candidates {
		known = append(known, param.Names(params[owner])...)
	}
	name = input.Identifier(typed, known)
	all := slices.DeleteFunc(candidates, func(owner string) bool { return param.Find(params[owner], name) == nil })
	switch {
	case len(all) == 0:
		return "", ""
	case len(all) == 1 && setting == "param":
		name = all[0] + "." + name
	case len(all) > 2:
		all = []string{all[0], units.Plural(len(all)-1, noun)}
	}
	return name, strings.Join(all, " and ")
}
