package spec

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/workloads"
)

// setParam sets a protocol or workload parameter. Each text is a value, a list or a range.
func (s *Spec) setParam(f *Field, name string, texts []string, by source, more bool) error {
	name, def := f.paramNamed(strings.TrimSpace(name), texts)
	if f.Name == "workload-param" && shorthands[name] {
		return s.setAll(name, texts, by, more) // it is that setting
	}
	for _, k := range s.keysOf(f) {
		// victim is for every protocol that has it: 2pl.victim of an earlier source is over.
		if strings.HasSuffix(k, "."+name) && s.given[k].by < by {
			delete(s.given, k)
		}
	}
	sweep := sweepField(f.Name, f.Name+" "+name, def)
	var values []string
	for _, text := range texts {
		text = input.Unquote(strings.TrimSpace(text))
		if pair := name + "=" + text; name == "" || strings.ContainsFunc(pair, unicode.IsControl) {
			return f.bad(pair)
		}
		// The shares of operations are string parameters, so digits and commas are a list there too.
		isText := def.Kind == txnproto.ParamString && len(def.Choices) == 0 && strings.Trim(text, "0123456789.,") != ""
		if def.Dist {
			isText = len(splitDists(text)) == 1
		}
		if isText || !strings.Contains(text, ",") && !strings.Contains(text, "..") {
			values = append(values, def.Canonical(text))
			continue
		}
		var err error
		if values, err = s.appendValues(values, sweep, text); err != nil {
			return err
		}
	}
	return s.give(sweep.Name, f.Name+"."+name, values, by, more)
}

// sweepField presents a parameter as a setting, so that it takes the same lists and ranges.
func sweepField(owner, label string, def txnproto.Param) *Field {
	kind := KindChoice
	if def.Kind == txnproto.ParamInt || def.Kind == txnproto.ParamFloat {
		kind = KindNumber
	}
	want := def.Allowed()
	if def.Dist {
		kind, want = KindDist, ""
	}
	def.Min, def.Max = 0, 0 // bounds differ between owners, and are checked for each run
	var value string
	return &Field{
		Name: label, Kind: kind, Many: true, Want: want,
		Choices: func() []string { return def.Choices },
		get:     func(*Run) string { return value },
		set: func(_ *Run, text string) error {
			value = def.Canonical(text)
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

// paramNamed returns the registered spelling of a parameter's name and its definition. The definition
// has the choices of all owners. An unknown parameter is returned as a string, and refused once
// the runs are known.
func (f *Field) paramNamed(name string, texts []string) (string, txnproto.Param) {
	var defs []txnproto.Param
	prefix := ""
	if f.Name == "param" {
		if owner, short, owned := strings.Cut(name, "."); owned {
			prefix, name = input.Choice(owner, protocolNames())+".", short
		}
		for _, p := range txnproto.AllProtocols() {
			if prefix == "" || prefix == p.Name+"." {
				defs = append(defs, p.Params...)
			}
		}
	} else {
		for _, w := range workloads.Workloads() {
			defs = append(defs, w.Params...)
		}
	}
	name = input.Choice(name, strings.Split(paramNames(defs), ", "))
	defs = slices.DeleteFunc(defs, func(d txnproto.Param) bool { return d.Name != name })
	if len(defs) == 0 {
		return prefix + name, txnproto.Param{Kind: txnproto.ParamString}
	}
	def := defFitting(defs, texts)
	for _, d := range defs {
		for _, c := range d.Choices {
			if d.Kind == def.Kind && !slices.Contains(def.Choices, c) {
				def.Choices = append(slices.Clip(def.Choices), c)
			}
		}
	}
	return prefix + name, def
}

// defFitting chooses how to read the values of a parameter, to which an extension may give another
// kind than a built-in does. It takes the first kind that accepts them all. Booleans come last,
// because they would rewrite 1 and off.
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
				_, err := txnproto.NewParams("", []txnproto.Param{unbounded}, map[string]string{d.Name: strings.TrimSpace(v)})
				return err != nil
			}) {
				return d
			}
		}
	}
	return txnproto.Param{Name: defs[0].Name, Kind: txnproto.ParamString} // each run's owner reports the error
}
