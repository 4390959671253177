package cli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/layout"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/internal/base/textindex"
	"interleave/internal/kernel/fault"
	"interleave/sim/spec/unknownfield"
	"interleave/txnproto"
	"interleave/workloads"
)

// This file finds the settings that an unknown flag may stand for, by searching their help texts for its words.

// candidate is something that a command line can set: a flag, one of its named values, or a parameter.
type candidate struct {
	flag   string
	value  string          // a named value
	param  *txnproto.Param // a parameter, which flag sets
	owners []flagArg       // the protocols or workloads that have the parameter
	help   string
	textindex.Document
}

// flagCandidate returns the candidate of a flag. One that is in the short help is what a newcomer most likely means.
func flagCandidate(f *pflag.Flag) candidate {
	_, help := pflag.UnquoteUsage(f)
	o := candidate{flag: f.Name, help: help, Document: unknownfield.Setting{Name: f.Name, Help: help}.Document()}
	for _, group := range commonFlags {
		for _, common := range group.flags {
			if common[0] == f.Name {
				o.Context += " " + common[1]
				o.Weight = 1.5
			}
		}
	}
	return o
}

// candidatesOf returns the candidates of c.
func candidatesOf(c *cobra.Command) (all []candidate) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Name != "help" && f.Name != "version" {
			all = append(all, flagCandidate(f))
		}
	})
	if f := c.Flags().Lookup("protocol"); f == nil || !isSetting(f) {
		return all
	}
	for _, v := range namedValues {
		if v.flag == "spec" { // An experiment is not a setting.
			continue
		}
		for _, item := range listingNamed(v.listing).items() {
			all = append(all, candidate{flag: v.flag, value: item.name, help: item.help, Document: textindex.Document{Title: item.name, Text: item.help, Weight: 0.7}})
		}
	}
	for _, k := range fault.Kinds() {
		all = append(all, candidate{flag: "fault", value: k.Example, help: k.Help, Document: textindex.Document{Title: k.Name, Context: k.Example, Text: k.Help, Weight: 0.9}})
	}
	addParams := func(flag string, owner flagArg, params []txnproto.Param) {
		for _, p := range params {
			if at := slices.IndexFunc(all, func(o candidate) bool {
				return o.flag == flag && o.param != nil && o.param.Name == p.Name && o.help == p.Description()
			}); at >= 0 {
				all[at].owners = append(all[at].owners, owner)
			} else if flag == "param" || c.Flags().Lookup(p.Name) == nil {
				document := unknownfield.Setting{Name: p.Name, Help: p.Description()}.Document()
				all = append(all, candidate{flag: flag, param: &p, owners: []flagArg{owner}, help: p.Description(), Document: document})
			}
		}
	}
	for _, p := range txnproto.AllProtocols() {
		addParams("param", flagArg{name: "protocol", value: p.Name}, p.Params)
	}
	for _, w := range workloads.Workloads() {
		addParams("workload-param", flagArg{name: "workload", value: w.Name}, w.Params)
	}
	return all
}

// hint is a candidate as it can be added to a command line.
type hint struct {
	flags []flagArg
	help  string
	score float64
}

// nearestFlags lists the candidates that are nearest in meaning to an unknown flag of the line, or returns "". If the
// flag exists elsewhere, it lists only those that accept its value.
func nearestFlags(c *cobra.Command, line commandLine, typed flagArg, existsElsewhere bool) string {
	const examined, shown, leastScore = 20, 3, 0.45
	candidates := candidatesOf(c)
	documents := make([]textindex.Document, len(candidates))
	for i, o := range candidates {
		documents[i] = o.Document
	}
	// Of the other flags, only those matter that decide which parameters exist.
	base := line.as(line.command, slices.DeleteFunc(slices.Clone(line.words), isShorthand)...)
	base.flags = slices.DeleteFunc(slices.Clone(line.flags), func(f flagArg) bool {
		return f.name != "protocol" && f.name != "workload" || !(commandLine{}).with(f).valid()
	})
	var hints []hint
	for _, m := range meaningsOf(typed.value, false) { // In --algorithm occ, the value says more than the name.
		if m.listing != "" && hints == nil && typed.value != "none" && c.Flags().Lookup(m.flag.name) != nil {
			hints = append(hints, hint{flags: []flagArg{m.flag}, help: typed.value + " is " + m.what})
		}
	}
	named := len(hints)
	hits := textindex.SearchName(documents, typed.name)
	for _, hit := range hits[:min(examined, len(hits))] {
		if h := candidates[hit.Document].hintFor(c, base, typed); h.flags != nil && (!existsElsewhere || h.score >= acceptsValue) {
			h.score *= hit.Score
			hints = append(hints, h)
		}
	}
	slices.SortStableFunc(hints[named:], func(a, b hint) int { return cmp.Compare(b.score, a.score) })
	var lines, seen []string
	for i, h := range hints {
		flags := oneLine(shell.Join(commandLine{flags: h.flags}.args()...))
		if len(seen) < shown && !slices.Contains(seen, flags) && (i <= named || h.score >= leastScore*hints[named].score) {
			seen = append(seen, flags)
			help := layout.Hang("      ", h.help, helpWidth-len(" ..."))
			if len(help) > 2 {
				help = []string{help[0], help[1] + " ..."}
			}
			lines = slices.Concat(lines, []string{"  " + flags}, help)
		}
	}
	return strings.Join(lines, "\n")
}

// acceptsValue is the factor by which a candidate that accepts the typed value is preferred.
const acceptsValue = 2

// hintFor returns the candidate with the typed value, if it accepts that, and otherwise with an example or a placeholder.
// The score is a factor for that of the search. There are no flags if the candidate cannot apply to base.
func (o candidate) hintFor(c *cobra.Command, base commandLine, typed flagArg) hint {
	flag := c.Flags().Lookup(o.flag)
	with := func(value string, score float64) hint {
		return hint{[]flagArg{{name: o.flag, value: value}}, o.help, score}
	}
	accepts := func(value string) bool { return value != "" && base.with(flagArg{name: o.flag, value: value}).valid() }
	placeholder, _ := pflag.UnquoteUsage(flag)
	choices := strings.Fields(strings.ReplaceAll(allowedValues(flag), ",", ""))
	switch value, name := convertedValue(typed, o.flag), strings.ToLower(typed.name); {
	case o.param != nil:
		return o.paramHint(base, typed)
	case o.value != "":
		return with(o.value, 1)
	case flag.NoOptDefVal != "":
		return hint{[]flagArg{{name: o.flag, bare: true}}, o.help, 1}
	case accepts("any text"): // That it accepts the value says nothing.
	case accepts(value):
		return with(value, acceptsValue)
	case slices.Contains(choices, name) && accepts(name): // as in --csv
		return with(name, acceptsValue)
	}
	described := o.help
	if placeholder == "text" { // Its syntax is not obvious.
		described = allowedValues(flag)
	}
	if _, example, ok := strings.Cut(described, "such as "); ok {
		for _, value := range []string{example, strings.TrimRight(strings.Fields(example)[0], ",;")} {
			if accepts(value) {
				return with(value, 1)
			}
		}
	}
	return with(strings.ToUpper(placeholder), 1)
}

// paramHint is hintFor for a parameter. It adds a protocol or a workload that has it, unless the user has chosen others.
func (o candidate) paramHint(base commandLine, typed flagArg) hint {
	h := hint{help: o.help, score: 1}
	if !slices.ContainsFunc(o.owners, base.selects) {
		if slices.ContainsFunc(base.flags, func(f flagArg) bool { return f.name == o.owners[0].name }) {
			return h
		}
		h.flags, h.score = o.owners[:1], 0.4
	}
	if required := o.param.Requires; required.Above {
		least, _ := strconv.Atoi(required.Value)
		h.flags = slices.Concat(h.flags, []flagArg{{name: o.flag, value: required.Param + "=" + strconv.Itoa(least+1)}})
	}
	with := func(value string) []flagArg {
		return slices.Concat(h.flags, []flagArg{{name: o.flag, value: o.param.Name + "=" + value}})
	}
	if base.with(with(typed.value)...).valid() && !base.with(with("any text")...).valid() {
		return hint{with(typed.value), o.help, acceptsValue * h.score}
	}
	return hint{with("VALUE"), o.help, h.score}
}

// selects reports whether the line, or else the default, has the value of f among those of its flag.
func (l commandLine) selects(f flagArg) bool {
	given := ""
	for _, other := range l.flags {
		if other.name == f.name {
			given += strings.ToLower(other.value) + ","
		}
	}
	values := strings.Split(cmp.Or(given, settingtable.Default(f.name)), ",")
	return slices.Contains(values, f.value) || slices.Contains(values, "all")
}

// convertedValue returns what the value of the typed flag means for another flag.
func convertedValue(typed flagArg, flag string) string {
	n, notCount := strconv.Atoi(typed.value)
	d, notTime := time.ParseDuration(typed.value)
	switch name := strings.ToLower(typed.name); {
	case flag == "network" && notTime == nil && (strings.Contains(name, "rtt") || strings.Contains(name, "trip")):
		return (d / 2).String() // It is the latency of one direction.
	case flag == "max-attempts" && notCount == nil && strings.Contains(name, "retr"):
		return strconv.Itoa(n + 1)
	case flag == "seed" && notCount == nil && n > 1 && !strings.HasSuffix(name, "seed"):
		return "1.." + typed.value
	default:
		return typed.value
	}
}
