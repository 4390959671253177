package spec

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
)

// UnknownField is the error for a setting that does not exist.
type UnknownField struct{ Name, Nearest string }

// Error implements error.
func (e *UnknownField) Error() string { return e.Message().String() }

// Message returns the error for either front end.
func (e *UnknownField) Message() message.Message {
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
func (e *UnknownField) AsParameter(setting string) (name, owners string) {
	typed := strings.TrimPrefix(e.Name, setting+".")
	candidates, paramsOf, noun := workloadNames(), workloadParams, "other workload"
	if setting == "param" {
		candidates, noun = protocolNames(), "other protocol"
		paramsOf = func(protocol string) []param.Param { return txnproto.MustProtocol(protocol).Params }
	}
	if owner, short, _ := strings.Cut(typed, "."); slices.Contains(candidates, owner) && short != "" {
		candidates, typed = []string{owner}, short
	}
	var known []string
	for _, owner := range candidates {
		known = append(known, param.Names(paramsOf(owner))...)
	}
	name = input.Identifier(typed, known)
	all := slices.DeleteFunc(candidates, func(owner string) bool { return !hasParam(paramsOf(owner), name) })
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
