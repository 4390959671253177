// Package formerdefaults prepares the results of different releases for a comparison. A result's spec omits
// parameters at their defaults, and settings that its release lacked. So two equal specs can stand for
// different runs, and a run that pins an earlier version has a longer spec than the run that it repeats.
package formerdefaults

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// Explicit returns copies of the results whose specs state every default that has changed between their
// releases. A parameter becomes a setting of its own, so that runs are still paired by their other
// parameters. The copies are only for regress.Compare and regress.CompareNearest.
func Explicit(old, new []*reports.Result) (_, _ []*reports.Result) {
	all := slices.Concat(old, new)
	if !slices.ContainsFunc(all, func(r *reports.Result) bool { return r.Version != all[0].Version }) {
		return old, new
	}
	runs, changed := make([]spec.Run, len(all)), map[string]bool{}
	for i, r := range all {
		var err error
		if runs[i], err = spec.StoredRun(r.Spec, r.Version); err != nil { // such as those of a later release
			return old, new
		}
		for name := range runs[i].Param { // order: into a map
			changed[name] = changed[name] || r.Setting(name) == ""
		}
	}
	for i, r := range all {
		all[i] = explicit(r, &runs[i], changed)
	}
	return all[:len(old):len(old)], all[len(old):]
}

func explicit(r *reports.Result, run *spec.Run, changed map[string]bool) *reports.Result {
	c, stated, params := *r, map[string]string{}, maps.Clone(run.Param)
	if p, ok := txnproto.ProtocolNamed(run.Protocol); ok {
		for _, d := range p.Params {
			if name := p.Name + "." + d.Name; changed[name] {
				stated[name] = cmp.Or(params[name], d.Default)
				delete(params, name)
			}
		}
	}
	for _, name := range spec.RunSettings() {
		if today := r.Setting(name); today != "" && today != run.Get(name) && run.Uses(name) {
			stated[name] = run.Get(name)
		}
	}
	for _, former := range spec.RetiredSettings(run, r.Version) {
		stated[former.Setting] = former.Value
	}
	// Both sides are judged by this release's requirements, so that a change in those is not taken for one of a setting.
	c.Record = new(r.Settings().Record)
	c.Record.Unused = spec.RecordOf(run).Unused
	c.Spec = rewrite(r.Spec, params, stated)
	return &c
}

// rewrite replaces the parameters of a valid spec, and appends those of the settings that it lacks. It keeps
// the order, by which reports name runs.
func rewrite(settings json.RawMessage, params, appended map[string]string) json.RawMessage {
	var members []string
	add := func(name string, value any) {
		text, _ := json.Marshal(map[string]any{name: value}) // strings and valid JSON cannot fail
		members = append(members, string(text[1:len(text)-1]))
	}
	d := json.NewDecoder(bytes.NewReader(settings))
	for _, _ = d.Token(); d.More(); {
		key, _ := d.Token()
		var value json.RawMessage
		_ = d.Decode(&value)
		name, _ := key.(string)
		if delete(appended, name); name != "param" {
			add(name, value)
		} else if len(params) > 0 {
			add(name, params)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(appended)) {
		add(name, appended[name])
	}
	return json.RawMessage("{" + strings.Join(members, ",") + "}")
}

// Needed reports whether the command of a stored result repeats it only with the defaults of the result's version.
func Needed(r *reports.Result) bool {
	then, err := spec.StoredRun(r.Spec, r.Version)
	return err == nil && r.Measured == nil && then.Command() != r.Command
}

// PinnedCommand returns the command of a stored result, with --defaults if that is needed to repeat its run.
func PinnedCommand(r *reports.Result) string {
	if Needed(r) {
		return spec.CurrentCommand(r.Command) + " --defaults " + r.Version
	}
	return r.Command
}

// Pinned returns the results with their PinnedCommand, for an output that tells how to repeat them. It copies those that change.
func Pinned(results []*reports.Result) []*reports.Result {
	pinned := slices.Clone(results)
	for i, r := range results {
		if command := PinnedCommand(r); command != r.Command {
			pinned[i] = r.AskedFor(r.Settings().Request) // A record that is derived must come from the original command.
			pinned[i].Command = command
		}
	}
	return pinned
}
