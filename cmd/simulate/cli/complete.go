package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/course"
	"interleave/internal/base/param"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/workloads"
)

// addCompletionCommand adds Cobra's completion command, with this program's wording and errors.
func addCompletionCommand(root *cobra.Command) {
	root.SetCompletionCommandGroupID("Other")
	root.InitDefaultCompletionCmd()
	if c, _, err := root.Find([]string{"completion"}); err == nil {
		c.Short = "Print a shell completion script"
		c.Long = "Print a completion script for bash, fish, powershell or zsh. The help of each\nshell says how to install its script."
		c.Example = "  source <(simulate completion bash)\n  simulate completion zsh --help"
		c.Args = func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return badf("completion: %q is unknown: want one of bash, fish, powershell, zsh", args[0])
			}
			return nil
		}
		c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
		for _, shell := range c.Commands() {
			shell.Args = noArgs
			// Some lines of Cobra's texts are wider than the help.
			shell.Long = strings.NewReplacer("\n\t", "\n  ", "#### ", "", "you can install it via your OS's", "install it with your").Replace(shell.Long)
		}
	}
}

// completeList completes the last item of a comma-separated list with the choices that the list does
// not contain yet. A shell replaces the whole word, so each completion repeats the earlier items.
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
	for _, m := range rankableMetrics() {
		names = append(names, m.String())
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

// completeParam completes NAME=VALUE for the parameters that defs returns.
func completeParam(defs func() []txnproto.Param) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var words []cobra.Completion
		name, _, named := strings.Cut(typed, "=")
		for _, d := range defs() {
			if !named {
				words = append(words, cobra.CompletionWithDesc(d.Name+"=", d.Description()))
				continue
			}
			choices := param.Choices(d)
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

// protocolParams returns the parameters of a comma-separated list of protocols and of all policies, with names of the
// form OWNER.NAME. An empty list means all protocols.
func protocolParams(protocols string) []txnproto.Param {
	names := strings.Split(protocols, ",")
	var defs []txnproto.Param
	for _, p := range policies.AllOwners() {
		if _, isProtocol := txnproto.ProtocolNamed(p.Name); isProtocol && protocols != "" && protocols != "all" && !slices.Contains(names, p.Name) {
			continue
		}
		for _, d := range p.Params {
			d.Name = p.Name + "." + d.Name
			defs = append(defs, d)
		}
	}
	return defs
}

// workloadParams returns the parameters of a comma-separated list of workloads. An empty list means
// the default workload.
func workloadParams(list string) []txnproto.Param {
	names := strings.Split(cmp.Or(list, spec.New().Get("workload")), ",")
	var defs []txnproto.Param
	for _, w := range workloads.Workloads() {
		if slices.Contains(names, w.Name) {
			defs = append(defs, w.Params...)
		}
	}
	return defs
}

// registerCompletions registers the completions of all flags. Only a completion request calls it, because
// cobra keeps registered flags in a global map, and so never frees the commands that they belong to.
func registerCompletions(root *cobra.Command) {
	for _, c := range root.Commands() {
		c.Flags().VisitAll(func(flag *pflag.Flag) {
			if complete := completionOf(c, flag); complete != nil {
				_ = c.RegisterFlagCompletionFunc(flag.Name, complete)
			}
		})
	}
}

// choicesAnnotation is the flag annotation that lists the values to complete.
const choicesAnnotation = "choices"

// completeWith makes the shell complete the named flag of c with choices.
func completeWith(c *cobra.Command, name string, choices []string) {
	_ = c.Flags().SetAnnotation(name, choicesAnnotation, choices)
}

// completionOf returns the function that completes the value of a flag of c, or nil to complete file names.
func completionOf(c *cobra.Command, flag *pflag.Flag) cobra.CompletionFunc {
	switch value := flag.Value.(type) {
	case *fieldFlag:
		return value.completion()
	case *rankingFlag:
		return completeMetric
	}
	switch choices := flag.Annotations[choicesAnnotation]; {
	case choices != nil:
		return cobra.FixedCompletions(choices, cobra.ShellCompDirectiveNoFileComp)
	case c.Name() == "schedule" && flag.Name == "protocol":
		return completeList(append(course.ScheduleProtocols(), "all"))
	case c.Name() == "schedule" && flag.Name == "param":
		protocols := c.Flag("protocol").Value
		return completeParam(func() []txnproto.Param { return protocolParams(protocols.String()) })
	default:
		return nil
	}
}

// completion returns the function that completes the setting's value, or nil to complete file names.
func (f *fieldFlag) completion() cobra.CompletionFunc {
	switch field := f.field; {
	case field.Name == "param":
		return completeParam(func() []txnproto.Param { return protocolParams(f.flags.last("protocol")) })
	case field.Name == "workload-param":
		return completeParam(func() []txnproto.Param { return workloadParams(f.flags.last("workload")) })
	case field.Outside:
		return nil // The value is a file or a directory.
	case field.Choices == nil:
		return cobra.NoFileCompletions
	case field.Name == "protocol":
		return completeList(append(field.Choices(), "all"))
	case field.Many:
		return completeList(field.Choices())
	default:
		return cobra.FixedCompletions(field.Choices(), cobra.ShellCompDirectiveNoFileComp)
	}
}
