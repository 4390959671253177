package cli

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/registry"
	"interleave/internal/engine/fault"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// listings are what there is to list, in order.
var listings = []struct {
	name, use string
	items     func() []item
	page      func(io.Writer, []item) // on the page of everything; nil: the names follow use
}{
	{"protocols", "--protocol 2pl", protocolItems, writeFamilies},
	{"commits", "--commit", commitItems, nil},
	{"workloads", "--workload ycsb", workloadItems, writeBriefly},
	{"distributions", "--distribution zipfian (key access)", distributionItems, writeNames},
	{"networks", "--network", networkItems, nil},
	{"faults", "--fault partition:leader0@1s+2s (see simulate list faults)", faultItems, func(io.Writer, []item) {}},
	{"durations", "--think exp:2ms, or any random time (see simulate list durations)", durationItems, func(io.Writer, []item) {}},
	{"experiments", "--spec skew", experimentItems, writeNames},
	{"metrics", "--metric p99 (see simulate list metrics)", metricItems, func(io.Writer, []item) {}},
	{"fields", "of a run in --format json (see simulate list fields)", fieldItems, func(io.Writer, []item) {}},
}

// item is one thing that can be chosen, or read.
type item struct {
	name, help string
	family     string          // the items of one stand in one line of the page of everything
	more       func(io.Writer) // its parameters and the like; nil: there is no more
}

func listingNames() []string {
	var names []string
	for _, l := range listings {
		names = append(names, l.name)
	}
	return names
}

func (a *app) listCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list [KIND [NAME]]",
		Short: "List protocols, workloads, metrics, experiments and more",
		Long: `List protocols, commit protocols (commits), workloads, distributions, networks,
faults, durations, experiments, the metrics that --metric accepts, and the
fields of a JSON result. With KIND, describe each entry of that kind. With NAME,
show one entry in full, including its parameters, ranges and defaults.`,
		Example:   "  simulate list\n  simulate list protocols\n  simulate list protocol 2pl",
		ValidArgs: listingNames(),
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) > 2 {
				return badf("list: unexpected argument %q: want at most a kind and a name", args[2])
			}
			if len(args) == 0 {
				for _, l := range listings {
					if l.page == nil {
						describe(a.out, "%s: ", l.name, l.use+" "+itemNames(l.items()))
						continue
					}
					describe(a.out, "%s: ", l.name, l.use)
					l.page(a.out, l.items())
				}
				fmt.Fprintln(a.out, "descriptions: simulate list protocols    parameters: simulate list protocol 2pl")
				return nil
			}
			if len(args) == 2 && strings.TrimSuffix(strings.ToLower(args[0]), "s") == "metric" {
				return a.describeMetric(args[1])
			}
			for _, l := range listings {
				if kind := strings.ToLower(args[0]); l.name == kind || l.name == kind+"s" {
					return writeItems(a.out, l.name, l.items(), args[1:])
				}
			}
			return badf("list: %q is unknown%s: want one of %s", args[0], suggestion(args[0], listingNames()), strings.Join(listingNames(), ", "))
		},
	}
}

// pageTerm is how the page of everything sets out a term with what there is to say of it.
const pageTerm = "  %-18s "

// writeFamilies writes the names of each family in a line.
func writeFamilies(w io.Writer, items []item) {
	for i, first := range items {
		if slices.ContainsFunc(items[:i], func(o item) bool { return o.family == first.family }) {
			continue
		}
		var names []string
		for _, o := range items[i:] {
			if o.family == first.family {
				names = append(names, o.name)
			}
		}
		describe(w, pageTerm, first.family, strings.Join(names, ", "))
	}
}

// writeBriefly writes a line for each item, with as much of its description as fits: the first
// clause, or the parts of it up to a comma.
func writeBriefly(w io.Writer, items []item) {
	for _, i := range items {
		term := fmt.Sprintf(pageTerm, i.name)
		text := i.help
		if at := strings.IndexAny(text, ":;("); at > 0 {
			text = strings.TrimSpace(text[:at])
		}
		for layout.Width(term+text) > helpWidth && strings.Contains(text, ",") {
			text = text[:strings.LastIndexByte(text, ',')]
		}
		describe(w, "%s", term, text)
	}
}

func writeNames(w io.Writer, items []item) { describe(w, "%s", "  ", itemNames(items)) }

func itemNames(items []item) string {
	var names []string
	for _, i := range items {
		names = append(names, i.name)
	}
	return strings.Join(names, ", ")
}

// writeItems describes the items, or the one that is named with all there is to say.
func writeItems(w io.Writer, kind string, items []item, named []string) error {
	widest := 0
	var names []string
	for _, i := range items {
		widest = max(widest, layout.Width(i.name))
		names = append(names, i.name)
	}
	if len(named) == 0 {
		for _, i := range items {
			describe(w, "  %-"+strconv.Itoa(widest)+"s  ", i.name, i.help)
		}
		return nil
	}
	named = []string{input.Choice(named[0], names)}
	at := slices.Index(names, named[0])
	if at < 0 {
		return badf("list %s: %q is unknown%s: want one of %s", kind, named[0], suggestion(named[0], names), strings.Join(names, ", "))
	}
	describe(w, "%s: ", items[at].name, items[at].help)
	if items[at].more != nil {
		items[at].more(w)
	}
	return nil
}

// helpWidth is how many columns help and lists take: those of an ordinary terminal.
const helpWidth = 80

// describe writes a term, which format makes room for, and beside it what there is to
// say of it.
func describe(w io.Writer, format, term, text string) {
	for _, line := range layout.Hang(fmt.Sprintf(format, term), text, helpWidth) {
		fmt.Fprintln(w, line)
	}
}

func writeParams(w io.Writer, params []txnproto.Param) {
	if len(params) > 0 {
		fmt.Fprintln(w, "parameters:")
	}
	for _, p := range params {
		def := p.Default
		if def == "" {
			def = "none"
		}
		help := p.Description()
		if p.Kind != txnproto.ParamString { // whose help gives the syntax
			help += "; " + p.Allowed()
		}
		describe(w, "  %-20s ", p.Name, fmt.Sprintf("%s (default %s)", help, def))
	}
}

func protocolItems() []item {
	var items []item
	for _, p := range txnproto.AllProtocols() {
		items = append(items, item{p.Name, p.Help, cmp.Or(p.Family, "other"), func(w io.Writer) {
			fmt.Fprintf(w, "family: %s\nisolation level: %s\n", p.Family, p.Promise)
			describe(w, "%s: ", "source", p.Source)
			writePackage(w, registry.Protocol, p.Name)
			if fixed := fixedFlags(p); fixed != "" {
				describe(w, "%s: ", "fixed settings", fixed)
			}
			if p.Draws != 0 && p.System == nil {
				clocks := ""
				if p.OnClocks() {
					clocks = "; supports loosely synchronized clocks"
				}
				describe(w, "%s: ", "timestamps assigned", fmt.Sprint(p.Draws, clocks))
			}
			if p.WaitClauses {
				describe(w, "%s: ", "wait clauses", "NOWAIT, SKIP LOCKED and per-operation lock timeouts")
			}
			writeParams(w, p.Params)
		}})
	}
	return items
}

// fixedFlags returns the settings that a system fixes under its default parameters, as flags.
func fixedFlags(p *txnproto.Protocol) string {
	fixed := (&spec.Run{Protocol: p.Name}).FixedSettings()
	delete(fixed, "commit") // always its own
	var flags []string
	for _, name := range slices.Sorted(maps.Keys(fixed)) {
		flags = append(flags, "--"+name+"="+fixed[name])
	}
	return strings.Join(flags, " ")
}

func workloadItems() []item {
	var items []item
	for _, k := range workloads.Workloads() {
		items = append(items, item{k.Name, k.Help, "", func(w io.Writer) {
			writePackage(w, registry.Workload, k.Name)
			writeParams(w, k.Params)
		}})
	}
	return items
}

// distributionItems are those of keys.
func distributionItems() []item {
	var items []item
	for _, c := range rng.Choosers() {
		items = append(items, item{c.Name, c.Help, "", func(w io.Writer) {
			for _, p := range c.Params {
				describe(w, "  %-20s ", p.Name, fmt.Sprintf("%s; %s (default %g)", p.Help, p.Range(), p.Default))
			}
		}})
	}
	return items
}

// durationItems are the distributions of durations, for --think, --cpu-op, --fsync and others.
func durationItems() []item {
	var items []item
	for _, d := range rng.Dists() {
		items = append(items, item{d.Form, d.Help, "", nil})
	}
	return items
}

func networkItems() []item {
	var items []item
	for _, p := range netsim.Presets() {
		items = append(items, item{p.Name, p.Help, "", func(w io.Writer) { describe(w, "%s: ", "zones", strings.Join(p.Zones, ", ")) }})
	}
	return items
}

func faultItems() []item {
	var items []item
	for _, k := range fault.Kinds() {
		items = append(items, item{k.Name, k.Help, "", func(w io.Writer) {
			describe(w, "%s: ", "syntax", k.Form())
			if v := k.Value; v != nil {
				describe(w, "%s: ", v.Name, fmt.Sprintf("%s (default %s)", v.Allowed(), v.Default()))
			}
			describe(w, "%s: ", "TARGET", k.Scope.Allowed())
			describe(w, "%s: ", "example", "simulate run --fault "+k.Example)
		}})
	}
	return items
}

// experimentItems are those that --spec finds without a file.
func experimentItems() []item {
	var items []item
	for _, name := range spec.Experiments() {
		s := spec.New()
		if err := s.Load(name, spec.Experiment(name)); err != nil {
			// It sets a parameter of a built-in that an extension has replaced.
			items = append(items, item{name: name, help: "unavailable in this program: " + err.Error()})
			continue
		}
		items = append(items, item{name, s.Get("question"), "", func(w io.Writer) {
			describe(w, "%s: ", "source", s.Get("source"))
			describe(w, "%s: ", "setup", s.Get("setup"))
			describe(w, "%s: ", "answer", s.Get("answer"))
			describe(w, "%s: ", "figures", strings.Join(s.Figures(), ", "))
			fmt.Fprintf(w, "run: simulate run --spec %s --out %s\nsettings: simulate run --spec %s --print-spec\n", name, name, name)
		}})
	}
	return items
}
