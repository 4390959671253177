package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/workloads"
)

// setParam sets a protocol or workload parameter. Each text is a value, a list or a range.
func (p *parser) setParam(f *Field, name string, texts []string, add bool) error {
	name, def := f.paramNamed(strings.TrimSpace(name), texts)
	if p.migration != nil && f.Name == "param" && isCalvinCommit(name) {
		return p.migration.setCalvinCommit(*p, texts)
	}
	if f.Name == "workload-param" && shorthands[name] {
		return p.setAll(name, texts, add) // the parameter has a setting of its own
	}
	// An unqualified name such as victim applies to every protocol that has the parameter, so it replaces a
	// qualified one such as 2pl.victim from a source of lower precedence.
	maps.DeleteFunc(p.given, func(k string, a assignment) bool { // order: each entry is tested independently
		return a.source < p.source && strings.HasPrefix(k, f.Name+".") && strings.HasSuffix(k, "."+name)
	})
	sweep := paramAsField(f.Name, name, def)
	var values []string
	for _, text := range texts {
		text = input.Unquote(strings.TrimSpace(text))
		if pair := name + "=" + text; name == "" || strings.ContainsFunc(pair, unicode.IsControl) {
			return f.invalid(pair)
		}
		// Operation fractions are declared as string parameters, so a string of only digits, dots and commas is
		// parsed as a list of numbers, not as one text.
		isText := def.Kind == txnproto.ParamString && len(def.Choices) == 0 && strings.Trim(text, "0123456789.,") != ""
		if def.Dist {
			isText = len(splitDists(text)) == 1
		}
		if isText || !strings.Contains(text, ",") && !strings.Contains(text, "..") {
			values = append(values, def.Canonical(text))
			continue
		}
		var err error
		if values, err = p.appendValues(values, sweep, text); err != nil {
			return err
		}
	}
	return p.given.assign(sweep.Name, f.Name+"."+name, values, p.source, add)
}

// paramAsField presents a parameter as a setting, so that it accepts the same lists and ranges. owner
// is param or workload-param.
func paramAsField(owner, name string, def txnproto.Param) *Field {
	label := owner + " " + name
	kind := KindChoice
	if def.Kind == txnproto.ParamInt || def.Kind == txnproto.ParamFloat {
		kind = KindNumber
	}
	want := def.Allowed()
	if def.Dist {
		kind, want = KindDist, ""
	}
	bounded := def          // only the bounds tell that a number may be a percentage
	def.Min, def.Max = 0, 0 // bounds differ between protocols or workloads, and are checked for each run
	var value string
	return &Field{
		Name: label, Kind: kind, Many: true, Want: want, param: name[strings.LastIndex(name, ".")+1:],
		Choices: func() []string { return def.Choices },
		get:     func(*Run) string { return value },
		set: func(_ *Run, text string) error {
			text = bounded.Canonical(text)
			value = def.Canonical(text)
			if input.IsUnlimited(text) {
				return nil // Whether it is allowed depends on the protocols; see resolveUnlimited.
			}
			if def.Dist {
				if _, err := rng.ParseDist(text); err != nil {
					return fmt.Errorf("%s: %w", label, err)
				}
			}
			_, err := txnproto.NewParams(owner, []txnproto.Param{def}, map[string]string{def.Name: text})
			return err
		},
	}
}

// paramNamed returns the registered spelling of a parameter's name, and its declaration. The declaration's
// Choices are the union of the choices in all protocols or workloads that have the parameter. An unknown
// parameter is treated as a string, and rejected once the runs are known.
func (f *Field) paramNamed(name string, texts []string) (string, txnproto.Param) {
	var declared [][]txnproto.Param // by owner
	prefix := ""
	if f.Name == "param" {
		if owner, short, owned := strings.Cut(name, "."); owned {
			prefix, name = names.Protocol(owner, ownerNames())+".", short
		}
		for _, p := range policies.AllOwners() {
			if prefix == "" || prefix == p.Name+"." {
				declared = append(declared, p.Params)
			}
		}
	} else {
		for _, w := range workloads.Workloads() {
			declared = append(declared, w.Params)
		}
	}
	var known []string
	for _, params := range declared {
		known = append(known, param.Names(params)...)
	}
	name = input.Choice(name, known)
	var defs []txnproto.Param
	for _, params := range declared {
		if d := param.Find(params, name); d != nil {
			defs = append(defs, *d)
		}
	}
	if len(defs) == 0 {
		return prefix + name, txnproto.Param{Kind: txnproto.ParamString}
	}
	def := defFitting(defs, texts)
	for _, d := range defs {
		// The word unlimited must not become a 0 that is a real limit under another protocol.
		def.UnlimitedAtZero = def.UnlimitedAtZero && d.UnlimitedAtZero
		for _, c := range param.Choices(d) {
			if d.Kind == def.Kind && !slices.Contains(def.Choices, c) {
				def.Choices = append(slices.Clip(def.Choices), c)
			}
		}
	}
	return prefix + name, def
}

// resolveUnlimited replaces the word unlimited by 0 in each parameter for which all selected protocols agree on that
// meaning. The parser cannot do so for lock-timeout, whose 0 makes 2pl-timeout abort at once. Where the word stays, a
// run refuses it.
func (a assignments) resolveUnlimited() {
	for _, key := range sortedKeys(a) {
		name, isParam := strings.CutPrefix(key, "param.")
		if !isParam {
			continue
		}
		entry := a[key]
		at := slices.IndexFunc(entry.values, input.IsUnlimited)
		if at < 0 {
			continue
		}
		var meanings []string
		for protocol := range strings.SplitSeq(a.get("protocol"), ",") {
			if d := param.Find(txnproto.MustProtocol(protocol).Params, name); d != nil {
				meanings = append(meanings, d.Canonical(entry.values[at]))
			}
		}
		if meanings = slices.Compact(meanings); len(meanings) == 1 {
			values := slices.Clone(entry.values)
			values[at] = meanings[0]
			a[key] = assignment{values: values, source: entry.source}
		}
	}
}

// defFitting chooses which of several declarations of a parameter to use for parsing texts. The declarations can
// differ in kind, because an extension may reuse the name of a built-in parameter. The first kind that accepts
// all the values is chosen. Bool is tried last, because it would normalize 1 to true and off to false.
func defFitting(defs []txnproto.Param, texts []string) txnproto.Param {
	if !slices.ContainsFunc(defs, func(d txnproto.Param) bool { return d.Kind != defs[0].Kind }) {
		return defs[0]
	}
	values := strings.FieldsFunc(strings.ReplaceAll(strings.Join(texts, ","), "..", ","), func(r rune) bool { return r == ',' || r == ':' })
	for _, kind := range []txnproto.ParamKind{txnproto.ParamInt, txnproto.ParamFloat, txnproto.ParamDuration, txnproto.ParamChoice, txnproto.ParamString, txnproto.ParamBool} {
		for _, d := range defs {
			unbounded := d
			unbounded.Min, unbounded.Max = 0, 0
			if d.Kind == kind && !slices.ContainsFunc(values, func(v string) bool {
				_, err := param.Accept(unbounded, strings.TrimSpace(v))
				return err != nil
			}) {
				return d
			}
		}
	}
	return txnproto.Param{Name: defs[0].Name, Kind: txnproto.ParamString} // each run's protocol or workload reports the error
}
