package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/names"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
	atomiccommit "interleave/txnproto/commit"
	"interleave/workloads"
)

const generatedMarker = "<!-- Generated from here on: go test ./cmd/simulate/cli -run TestReference -rewrite -->\n"

// TestReference generates the reference pages from the registries.
func TestReference(t *testing.T) {
	for page, generate := range map[string]func(io.Writer){
		"docs/reference/protocols.md": protocolReference,
		"docs/reference/commands.md":  commandReference,
		"docs/reference/settings.md":  settingReference,
	} {
		introduction, _, _ := strings.Cut(readPage(t, page), generatedMarker)
		var generated strings.Builder
		generate(&generated)
		expectPage(t, page, introduction+generatedMarker+generated.String())
	}
}

func markdownCode(s string) string {
	if s == "" {
		return ""
	}
	return "`" + s + "`"
}

func asSentence(s string) string {
	return strings.ToUpper(s[:1]) + strings.TrimSuffix(s[1:], ".") + "."
}

// shortenValues drops the examples that error messages need and a table would repeat.
var shortenValues = strings.NewReplacer("one of ", "", "a duration such as 10ms or 1.5s, from ", "", "an integer from ", "", "a number from ", "").Replace

func protocolReference(w io.Writer) {
	all := txnproto.AllProtocols()
	var waitClauses []string
	for _, p := range all {
		if p.WaitClauses {
			waitClauses = append(waitClauses, markdownCode(p.Name))
		}
	}
	fmt.Fprintf(w, "\n`NOWAIT` and `SKIP LOCKED` are supported by %s.\n", strings.Join(waitClauses, ", "))
	var lists referenceLists
	for _, p := range all {
		fmt.Fprintf(w, "\n### %s\n\n%s\n\nIsolation: %s", p.Name, asSentence(p.Help), p.Promise)
		if len(p.Anomalies) > 0 {
			fmt.Fprintf(w, "; allows %s", strings.Join(p.Anomalies, ", "))
		}
		fmt.Fprintf(w, ". Source: %s\n", asSentence(p.Source))
		if p.New == nil {
			fmt.Fprintln(w, "It runs only under [full replication](../concepts/systems.md#geo-replication).")
		} else if p.System != nil {
			fmt.Fprintf(w, "A [whole system](systems.md#%s), with `%s`.\n", p.Name, fixedFlags(p))
		}
		var params []listEntry
		for _, param := range p.Params {
			params = append(params, parameterEntry(param))
		}
		lists.write(w, p.Name, "Parameters", params)
	}
	fmt.Fprint(w, "\n## Commit protocols\n\nSelect one with `--commit`, or [compare several](../guides/experiments.md#compare-parts-of-a-system).\n")
	for _, p := range atomiccommit.Protocols() {
		fmt.Fprintf(w, "\n### %s\n\n%s\n\nSource: %s\n", p.Name, asSentence(p.Help), asSentence(p.Source))
		if refusals := refusalsOf(p); refusals != nil {
			fmt.Fprintf(w, "\nRefuses: %s.\n", strings.Join(refusals, "; "))
		}
	}
}

// listEntry describes a flag, setting or parameter.
type listEntry struct {
	name, argument, defaultValue, values, help string
}

func (e listEntry) write(w io.Writer) {
	var notes []string
	if strings.Contains(e.defaultValue, " ") { // a description instead of a value
		notes = append(notes, "default: "+e.defaultValue)
	} else if e.defaultValue != "" {
		notes = append(notes, "default "+markdownCode(e.defaultValue))
	}
	if e.values != "" && !e.helpGivesValues() {
		notes = append(notes, e.values)
	}
	head := markdownCode(strings.TrimSpace(e.name + " " + e.argument))
	if notes != nil {
		head += " (" + strings.Join(notes, "; ") + ")"
	}
	fmt.Fprintf(w, "- %s: %s\n", head, strings.NewReplacer("<", `\<`, "*", `\*`).Replace(oneLine(e.help)))
}

// helpGivesValues reports whether the help says that the value is a fraction, or names every choice.
func (e listEntry) helpGivesValues() bool {
	if e.values == "0 to 1" {
		return strings.Contains(e.help, "fraction of")
	}
	words := strings.FieldsFunc(e.help, func(r rune) bool { return strings.ContainsRune(" ,;:()", r) })
	return !slices.ContainsFunc(strings.Split(e.values, ", "), func(v string) bool { return !slices.Contains(words, v) })
}

// referenceLists describes each entry once, in the first section that has it.
type referenceLists []referenceList

type referenceList struct {
	section string
	entries []listEntry
}

func (lists *referenceLists) write(w io.Writer, section, kind string, entries []listEntry) {
	for _, earlier := range *lists {
		var shared []string
		entries = slices.DeleteFunc(entries, func(e listEntry) bool {
			same := slices.Contains(earlier.entries, e)
			if same {
				shared = append(shared, markdownCode(e.name))
			}
			return same
		})
		if shared != nil {
			fmt.Fprintf(w, "%s as for [`%s`](#%[2]s): %s.\n", kind, earlier.section, strings.Join(shared, ", "))
		}
	}
	*lists = append(*lists, referenceList{section, entries})
	if len(entries) > 0 {
		fmt.Fprintln(w)
	}
	for _, e := range entries {
		e.write(w)
	}
}

func commandReference(w io.Writer) {
	root := newRootCommand(&environment{out: io.Discard})
	root.InitDefaultCompletionCmd()
	// The default command comes first, so that it describes the flags that it shares.
	commands := slices.Clone(root.Commands())
	run := slices.IndexFunc(commands, func(c *cobra.Command) bool { return c.Name() == "run" })
	var lists referenceLists
	for _, c := range slices.Concat(commands[run:run+1], commands[:run], commands[run+1:]) {
		if !c.IsAvailableCommand() {
			continue
		}
		prepareForManual(c)
		fmt.Fprintf(w, "\n## %s\n\n`%s`\n\n%s\n", c.Name(), c.UseLine(), asSentence(c.Short))
		var flags []listEntry
		takesSettings := false
		c.Flags().VisitAll(func(f *pflag.Flag) {
			_, setting := f.Value.(*fieldFlag)
			takesSettings = takesSettings || setting
			if setting || f.Hidden {
				return
			}
			e := listEntry{name: "--" + f.Name}
			e.argument, e.help = pflag.UnquoteUsage(f)
			if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
				e.defaultValue = f.DefValue
			}
			flags = append(flags, e)
		})
		if takesSettings {
			fmt.Fprintln(w, "Also accepts the [settings](settings.md#settings) as flags.")
		}
		lists.write(w, c.Name(), "Flags", flags)
	}
}

// helpGivesSyntax lists the settings whose help says all that their allowed values do.
var helpGivesSyntax = strings.Fields("protocol sql schema holds start-time ycsb-file leaders client-zones fault crash data-dir history")

// settingValues returns the allowed values of f, except what the page says of all settings of its kind.
func settingValues(f *spec.Field) string {
	switch {
	case slices.Contains(helpGivesSyntax, f.Name):
		return ""
	case f.Times:
		return strings.Join(f.Choices(), ", ")
	case f.Kind == spec.KindDuration && f.Min > 0:
		return "at least " + time.Duration(f.Min).String()
	case slices.Contains([]spec.FieldKind{spec.KindBool, spec.KindDuration, spec.KindDist, spec.KindBytes, spec.KindMap}, f.Kind):
		return ""
	}
	return shortenValues(f.Allowed())
}

const anyDuration = "a duration from 0s to 1000h"

func parameterEntry(p txnproto.Param) listEntry {
	values := shortenValues(p.Allowed())
	if p.Kind == txnproto.ParamString || p.Kind == txnproto.ParamBool || values == "a number" || values == anyDuration { // the help or the page says it
		values = ""
	}
	values = strings.TrimPrefix(values, "a duration from ")
	return listEntry{name: p.Name, defaultValue: p.Default, values: values, help: p.Description()}
}

func settingReference(w io.Writer) {
	var groups []string
	settingDefaults := map[string]string{}
	for _, f := range spec.Fields() {
		settingDefaults[f.Name] = f.Default
		if !slices.Contains(groups, f.Group) {
			groups = append(groups, f.Group)
		}
	}
	for _, group := range groups {
		fmt.Fprintf(w, "\n### %s\n\n", group)
		for _, f := range spec.Fields() {
			if f.Group == group {
				listEntry{name: names.Shown(f.Name), defaultValue: f.Default, values: settingValues(&f), help: f.Help}.write(w)
			}
		}
	}
	fmt.Fprint(w, "\n## Workload parameters\n\nSet these with `--workload-param NAME=VALUE`. See also [Workloads](workloads.md).\n")
	var lists referenceLists
	for _, k := range workloads.Workloads() {
		var own []listEntry
		var defaults []string
		for _, p := range k.Params {
			if override, isSetting := settingDefaults[p.Name]; !isSetting {
				own = append(own, parameterEntry(p))
			} else if p.Default != "" && override == "" {
				defaults = append(defaults, markdownCode(names.Shown(p.Name)+": "+p.Default))
			}
		}
		fmt.Fprintf(w, "\n### %s\n\n%s\n", k.Name, asSentence(k.Help))
		if defaults != nil {
			fmt.Fprintf(w, "Defaults: %s.\n", strings.Join(defaults, ", "))
		}
		lists.write(w, k.Name, "Parameters", own)
	}
}

// TestReferenceOfResultJSON checks that the nested lists of the page give exactly the fields of each
// object. An object that occurs in several places is described in one.
func TestReferenceOfResultJSON(t *testing.T) {
	_, text, _ := strings.Cut(readPage(t, "docs/reference/result-json.md"), "\n## Result\n")
	text, _, _ = strings.Cut(text, "\n## CSV\n")
	item := regexp.MustCompile("(?m)^( *)- (`[^`]+`†?(?:,\\s+`[^`]+`†?)*)")
	documented := map[string][]string{} // by the path of the object
	paths := []string{""}               // by depth
	for _, m := range item.FindAllStringSubmatch(text, -1) {
		depth := len(m[1]) / 2
		names := strings.Fields(strings.NewReplacer("`", "", ",", "", "†", "").Replace(m[2]))
		documented[paths[depth]] = append(documented[paths[depth]], names...)
		paths = append(paths[:depth+1], paths[depth]+"."+names[0])
	}
	objects := map[string]*jsonObject{}
	jsonFields(t, reflect.TypeFor[reports.Result](), "", objects)
	jsonFields(t, reflect.TypeFor[reports.SeedMeans](), ".over_seeds", objects)
	jsonFields(t, reflect.TypeFor[reports.Crossover](), ".crossovers", objects)
	objects["Result"].fields = append(objects["Result"].fields, "over_seeds", "crossovers") // listed after those of a run
	for name, object := range objects {
		var fields []string
		for _, path := range object.paths {
			fields = append(fields, documented[path]...)
		}
		if diff := cmp.Diff(slices.Sorted(slices.Values(fields)), slices.Sorted(slices.Values(object.fields))); diff != "" {
			t.Errorf("docs/reference/result-json.md, %s at %q (-documented +actual):\n%s", name, object.paths, diff)
		}
	}
}

// jsonObject has the JSON field names of a Go type, and the paths at which it occurs.
type jsonObject struct{ fields, paths []string }

// jsonFields collects typ and the types in it, by type name.
func jsonFields(t *testing.T, typ reflect.Type, path string, objects map[string]*jsonObject) {
	if typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice || typ.Kind() == reflect.Array && typ.Elem().Kind() == reflect.Struct {
		jsonFields(t, typ.Elem(), path, objects)
		return
	}
	var fields []string
	if custom, ok := reflect.Zero(typ).Interface().(json.Marshaler); ok {
		var object map[string]any
		data, err := custom.MarshalJSON()
		if err := errors.Join(err, json.Unmarshal(data, &object)); err != nil {
			t.Fatal(err)
		}
		fields = slices.Collect(maps.Keys(object))
	} else if typ.Kind() == reflect.Struct {
		for f := range typ.Fields() {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
				fields = append(fields, name)
				jsonFields(t, f.Type, path+"."+name, objects)
			}
		}
	}
	if objects[typ.Name()] == nil {
		objects[typ.Name()] = &jsonObject{fields: fields}
	}
	objects[typ.Name()].paths = append(objects[typ.Name()].paths, path)
}
