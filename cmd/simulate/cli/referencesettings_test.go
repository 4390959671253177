package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/sim/spec"
	"interleave/txnproto"
	atomiccommit "interleave/txnproto/commit"
	"interleave/workloads"
)

// option describes a flag, setting or parameter.
type option struct {
	name, defaultValue, values, help string
}

func (o option) row() []string {
	defaultValue, help := markdownCode(o.defaultValue), sentence(o.help)
	if strings.HasPrefix(o.defaultValue, "the ") { // a description instead of a value
		defaultValue = o.defaultValue
	} else if o.defaultValue == "default" { // the help says what that means
		defaultValue = ""
	}
	if o.values != "" && !o.helpGivesValues() {
		help += " Values: " + o.values + "."
	}
	return []string{markdownCode(o.name), defaultValue, help}
}

// helpGivesValues reports whether the help says that the value is a fraction, or names every choice.
func (o option) helpGivesValues() bool {
	if o.values == "0 to 1" {
		return strings.Contains(o.help, "fraction of")
	}
	words := strings.FieldsFunc(o.help, func(r rune) bool { return strings.ContainsRune(" ,;:()", r) })
	return !slices.ContainsFunc(strings.Split(o.values, ", "), func(v string) bool { return !slices.Contains(words, v) })
}

// optionTables describes each option once, in the first section of a page that has it.
type optionTables []optionTable

type optionTable struct {
	link    string // to the section
	options []option
}

// write writes the options of the section with the given name and anchor. kind is the heading of their names.
func (tables *optionTables) write(w io.Writer, name, anchor, kind string, options []option) {
	var references []string
	for _, earlier := range *tables {
		var shared []string
		options = slices.DeleteFunc(options, func(o option) bool {
			same := slices.Contains(earlier.options, o)
			if same {
				shared = append(shared, strings.Fields(o.name)[0])
			}
			return same
		})
		if shared != nil {
			references = append(references, fmt.Sprintf("%ss as for %s: %s.\n", kind, earlier.link, codeList(shared)))
		}
	}
	*tables = append(*tables, optionTable{fmt.Sprintf("[`%s`](#%s)", name, anchor), options})
	var rows [][]string
	for _, o := range options {
		rows = append(rows, o.row())
	}
	table(w, kind+", Default, Description", rows)
	if references != nil {
		fmt.Fprint(w, "\n", strings.Join(references, ""))
	}
}

// shortenValues drops the examples that error messages need and a table would repeat.
var shortenValues = strings.NewReplacer("one of ", "", "a duration such as 10ms or 1.5s, from ", "", "an integer from ", "", "a number from ", "").Replace

// helpGivesSyntax lists the settings whose help says all that their allowed values do.
var helpGivesSyntax = strings.Fields("protocol subject-to network regions sql schema holds start-time ycsb-file leaders client-zones fault crash data-dir history")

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

func parameterOption(p txnproto.Param) option {
	values := shortenValues(p.Allowed())
	if p.Kind == txnproto.ParamString || p.Kind == txnproto.ParamBool || values == "a number" || values == anyDuration { // the help or the page says it
		values = ""
	}
	values = strings.TrimPrefix(values, "a duration from ")
	return option{name: p.Name, defaultValue: p.Default, values: values, help: p.Description()}
}

func settingReference(w io.Writer) {
	var groups []string
	rows := map[string][][]string{}
	for _, f := range spec.Fields() {
		if rows[f.Group] == nil {
			groups = append(groups, f.Group)
		}
		rows[f.Group] = append(rows[f.Group], option{names.Shown(f.Name), f.Default, settingValues(&f), f.Help}.row())
	}
	for _, group := range groups {
		fmt.Fprintf(w, "\n### %s\n", group)
		table(w, "Setting, Default, Description", rows[group])
	}
}

func protocolReference(w io.Writer) {
	all := txnproto.AllProtocols()
	var waitClauses []string
	for _, p := range all {
		if p.WaitClauses {
			waitClauses = append(waitClauses, p.Name)
		}
	}
	fmt.Fprintf(w, "\n`NOWAIT` and `SKIP LOCKED` are supported by %s.\n", codeList(waitClauses))
	var tables optionTables
	for _, p := range all {
		fmt.Fprintf(w, "\n### %s\n\n%s\n\nIsolation: %s", p.Name, sentence(p.Help), p.Promise)
		if len(p.Anomalies) > 0 {
			fmt.Fprintf(w, "; allows %s", strings.Join(p.Anomalies, ", "))
		}
		fmt.Fprintf(w, ". Source: %s\n", sentence(p.Source))
		if p.New == nil {
			fmt.Fprintln(w, "It runs only under [full replication](../concepts/systems.md#geo-replication).")
		} else if p.System != nil {
			fmt.Fprintf(w, "A [whole system](systems.md#%s), with `%s`.\n", p.Name, fixedFlags(p))
		}
		var params []option
		for _, param := range p.Params {
			params = append(params, parameterOption(param))
		}
		tables.write(w, p.Name, p.Name, "Parameter", params)
		if len(p.Departures) > 0 {
			fmt.Fprint(w, "\nDepartures, some of which apply only under certain settings:\n\n")
		}
		for _, d := range p.Departures {
			fmt.Fprintf(w, "- It %s.\n", markdown(d.Text))
		}
	}
	fmt.Fprint(w, "\n## Commit protocols\n\nSelect one with `--commit`, or [compare several](../guides/experiments.md#compare-parts-of-a-system).\n")
	for _, p := range atomiccommit.Protocols() {
		fmt.Fprintf(w, "\n### %s\n\n%s\n\nSource: %s\n", p.Name, sentence(p.Help), sentence(p.Source))
		if refusals := refusalsOf(p); refusals != nil {
			fmt.Fprintf(w, "\nRefuses: %s.\n", strings.Join(refusals, "; "))
		}
	}
}

func workloadOverview(w io.Writer) {
	var rows [][]string
	for _, k := range workloads.Workloads() {
		rows = append(rows, []string{fmt.Sprintf("[`%s`](#parameters-of-%[1]s)", k.Name), sentence(k.Help)})
	}
	table(w, "Workload, Description", rows)
}

func workloadParameters(w io.Writer) {
	settingDefaults := map[string]string{}
	for _, f := range spec.Fields() {
		settingDefaults[f.Name] = f.Default
	}
	var tables optionTables
	for _, k := range workloads.Workloads() {
		var own []option
		var defaults []string
		for _, p := range k.Params {
			if override, isSetting := settingDefaults[p.Name]; !isSetting {
				own = append(own, parameterOption(p))
			} else if p.Default != "" && override == "" {
				defaults = append(defaults, names.Shown(p.Name)+": "+p.Default)
			}
		}
		fmt.Fprintf(w, "\n### Parameters of %s\n", k.Name)
		if defaults != nil {
			fmt.Fprintf(w, "\nDefaults of [settings](settings.md#workload): %s.\n", codeList(defaults))
		}
		tables.write(w, k.Name, "parameters-of-"+k.Name, "Parameter", own)
	}
}
