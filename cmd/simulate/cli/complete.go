package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// completeList completes the last of several values, separated by commas, with those that
// are not there yet: a shell puts in the whole word, so each comes with what is before it.
func completeList(choices []string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		before := typed[:strings.LastIndexByte(typed, ',')+1]
		taken := strings.Split(before, ",")
		var words []cobra.Completion
		for _, choice := range choices {
			if !slices.Contains(taken, choice) && (before == "" || choice != "all") {
				words = append(words, before+choice)
			}
		}
		return words, cobra.ShellCompDirectiveNoFileComp
	}
}

func completeMetric(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var names []cobra.Completion
	for _, m := range rankable() {
		names = append(names, m.String())
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

// completeParam completes NAME=VALUE of the parameters that defs returns.
func completeParam(defs func() []txnproto.Param) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var words []cobra.Completion
		name, _, named := strings.Cut(typed, "=")
		for _, d := range defs() {
			if !named {
				words = append(words, cobra.CompletionWithDesc(d.Name+"=", d.Description()))
				continue
			}
			choices := d.Choices
			if d.Kind == txnproto.ParamBool {
				choices = []string{"true", "false"}
			}
			for _, choice := range choices {
				if d.Name == name {
					words = append(words, name+"="+choice)
				}
			}
		}
		if named {
			return words, cobra.ShellCompDirectiveNoFileComp
		}
		return words, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
}

// paramsOf returns the parameters of the protocols named, separated by commas, or of all,
// each under its full name.
func paramsOf(protocols string) []txnproto.Param {
	names := strings.Split(protocols, ",")
	var defs []txnproto.Param
	for _, p := range txnproto.AllProtocols() {
		if protocols != "" && protocols != "all" && !slices.Contains(names, p.Name) {
			continue
		}
		for _, d := range p.Params {
			d.Name = p.Name + "." + d.Name
			defs = append(defs, d)
		}
	}
	return defs
}

// completeSettings registers the completions of the settings' flags. Only a completion request
// calls it, because cobra keeps registered flags in a global map and never frees them.
func completeSettings(root *cobra.Command) {
	for _, c := range root.Commands() {
		c.Flags().VisitAll(func(flag *pflag.Flag) {
			if f, ok := flag.Value.(*fieldFlag); ok {
				if complete := f.flags.completion(&f.field); complete != nil {
					_ = c.RegisterFlagCompletionFunc(flag.Name, complete)
				}
			}
		})
	}
}

// completion is how the value of a setting is completed.
func (s *specFlags) completion(f *spec.Field) cobra.CompletionFunc {
	switch {
	case f.Name == "param":
		return completeParam(func() []txnproto.Param { return paramsOf(s.last("protocol")) })
	case f.Name == "workload-param":
		return completeParam(func() []txnproto.Param {
			named := cmp.Or(s.last("workload"), spec.New().Get("workload"))
			var defs []txnproto.Param
			for _, w := range workloads.Workloads() {
				if slices.Contains(strings.Split(named, ","), w.Name) {
					defs = append(defs, w.Params...)
				}
			}
			return defs
		})
	case f.Outside:
		return nil // a file or directory
	case f.Choices == nil:
		return cobra.NoFileCompletions
	case f.Name == "protocol":
		return completeList(append(f.Choices(), "all"))
	case f.Many:
		return completeList(f.Choices())
	default:
		return cobra.FixedCompletions(f.Choices(), cobra.ShellCompDirectiveNoFileComp)
	}
}

// last returns what the flag was given last, "" for nothing.
func (s *specFlags) last(name string) string {
	value := ""
	for _, v := range s.set {
		if v.name == name {
			value = v.value
		}
	}
	return value
}
