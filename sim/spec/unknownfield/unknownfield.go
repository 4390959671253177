// Package unknownfield has the error for a setting that does not exist.
package unknownfield

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/textindex"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/workloads"
)

// Error names the unknown setting.
type Error struct {
	Name string
	// Settings describes the known settings. It is called only for the message, which few callers need.
	Settings func() []Setting
}

// Setting is a setting, a parameter or a flag.
type Setting struct{ Name, Help string }

// subjectPattern matches the few words with which a help text names its subject, as in "deadlock detection: ..." or
// "number of shards (partitions) ...".
var subjectPattern = lazyregexp.New(`^(?:with [^:]*: )?((?:[^\s:;,(]+ ?){1,5})(?:[:;,]|$|(\([^):]*\)))`)

// Document returns what a search by meaning knows about the setting. Its title is the last word of the name, since
// clock-skew is a skew and not a clock.
func (s Setting) Document() textindex.Document {
	row, head := settingtable.LabelsOf(s.Name), strings.LastIndexAny(s.Name, "-_")+1
	d := textindex.Document{Title: s.Name[head:], Context: s.Name[:head] + row.Label, Text: s.Help, Weight: 1}
	if subject := subjectPattern().FindStringSubmatch(s.Help); subject != nil {
		d.Context += " " + subject[1] + subject[2]
	}
	if row.Share || strings.Contains(d.Context, "fraction") {
		d.Text += " ratio percentage"
	}
	if strings.HasPrefix(s.Help, "with ") { // It only adjusts another setting.
		d.Weight = 0.7
	}
	return d
}

// nearest returns the setting that was misspelt, or else the nearest in meaning, or else in spelling. It may return "".
func (e *Error) nearest() string {
	var known []string
	var settings []textindex.Document
	for _, s := range e.Settings() {
		known, settings = append(known, s.Name), append(settings, s.Document())
	}
	if name := names.Respelt(e.Name, known); name != "" {
		return name
	}
	if hits := textindex.SearchName(settings, e.Name); hits != nil {
		return known[hits[0].Document]
	}
	return names.Nearest(e.Name, known)
}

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
		return message.Sprintf(`unknown field "%s": it is %s`, e.Name, strings.Join(uses, "; or "))
	}
	if nearest := e.nearest(); nearest != "" {
		return message.Sprintf(`unknown field "%s": did you mean "%s"?`, e.Name, nearest)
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
