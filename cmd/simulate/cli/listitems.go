package cli

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"interleave/course/assignment"
	"interleave/internal/base/registry"
	"interleave/internal/base/shell"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

func writeParams(w io.Writer, params []txnproto.Param) {
	if len(params) > 0 {
		fmt.Fprintln(w, "parameters:")
	}
	for _, p := range params {
		def := "default " + p.Default
		if p.Default == "" {
			def = "optional"
		}
		help := p.Description()
		if p.Kind != txnproto.ParamString { // The help of a string parameter gives its syntax.
			help += "; " + p.Allowed()
		}
		describe(w, "  %-20s ", p.Name, fmt.Sprintf("%s (%s)", help, def))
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
	fixed := (&spec.Run{Protocol: p.Name}).Design().FixedSettings()
	delete(fixed, "commit") // Every system has its own commit protocol.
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

// distributionItems are the distributions of key accesses.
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
			example := "simulate run --fault " + shell.Portable(k.Example)
			if k == fault.Surge {
				example += " --rate 400 --clients 600"
			}
			describe(w, "%s: ", "example", example)
		}})
	}
	return items
}

// experimentItems are the built-in experiments, which --spec accepts by name.
func experimentItems() []item {
	var items []item
	for _, name := range spec.Experiments() {
		s := spec.New()
		if err := s.Load(name, spec.Experiment(name)); err != nil {
			// The experiment sets a parameter of a built-in that an extension has replaced.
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

func assignmentItems() (items []item) {
	for _, name := range assignment.Names() {
		a, err := assignment.Shipped(name).Parse()
		if err != nil { // An extension has replaced something that it names.
			items = append(items, item{name: name, help: "unavailable in this program: " + err.Error()})
			continue
		}
		items = append(items, item{name: name, help: a.Title})
	}
	return items
}
