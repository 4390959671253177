package cli

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func commandReference(w io.Writer) {
	root := newRootCommand(&environment{out: io.Discard})
	commands := slices.DeleteFunc(slices.Clone(root.Commands()), func(c *cobra.Command) bool { return !c.IsAvailableCommand() })
	// The default command comes first, so that it describes the flags that it shares.
	run := slices.IndexFunc(commands, func(c *cobra.Command) bool { return c.Name() == defaultCommand })
	commands = slices.Concat(commands[run:run+1], commands[:run], commands[run+1:])
	var overview [][]string
	for _, c := range commands {
		overview = append(overview, []string{fmt.Sprintf("[`%s`](#%[1]s)", c.Name()), sentence(c.Short)})
	}
	table(w, "Command, Purpose", overview)

	var tables optionTables
	for _, c := range commands {
		prepareForManual(c)
		fmt.Fprintf(w, "\n## %s\n\n`%s`\n", c.Name(), c.UseLine())
		if page := commandPages[c.Name()]; page != "" {
			fmt.Fprintf(w, "\n%s See %s.\n", sentence(c.Short), page)
		} else {
			description, _, _ := strings.Cut(c.Long, "\nExamples:") // The page refers to the help for those.
			writeHelpText(w, cmp.Or(description, c.Short+"."))
		}
		var flags []option
		takesSettings := false
		c.Flags().VisitAll(func(f *pflag.Flag) {
			takesSettings = takesSettings || isSetting(f)
			if !isSetting(f) && !f.Hidden {
				flags = append(flags, flagOption(f))
			}
		})
		tables.write(w, c.Name(), c.Name(), "Flag", flags)
		if takesSettings {
			fmt.Fprintf(w, "\n`%s` also takes [settings](settings.md#settings) as flags.\n", c.Name())
		}
	}
}

// commandPages links the commands that have a page of their own. Their help would repeat that page.
var commandPages = map[string]string{
	"calibrate":   "[Calibration](experiments.md#calibration)",
	"compare":     "[Comparing results](experiments.md#comparing-results)",
	"fuzz":        "[Fuzzing](experiments.md#fuzzing)",
	"join":        "[Measure and calibrate](../guides/measure.md#several-machines)",
	"measure":     "[Measure and calibrate](../guides/measure.md)",
	"nightly":     "[The nightly job](experiments.md#the-nightly-job)",
	"schedule":    "[Schedules](schedules.md)",
	"sensitivity": "[Sensitivity analysis](experiments.md#sensitivity-analysis)",
	"tune":        "[Tuning](experiments.md#tuning)",
}

func flagOption(f *pflag.Flag) option {
	argument, help := pflag.UnquoteUsage(f)
	if f.NoOptDefVal != "" && argument != "" {
		argument = "[=" + argument + "]"
	} else if argument != "" {
		argument = " " + argument
	}
	o := option{name: "--" + f.Name + strings.ToUpper(argument), help: help}
	if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
		o.defaultValue = f.DefValue
	}
	return o
}

// helpBlock matches consecutive lines that are indented, or that are not.
var helpBlock = regexp.MustCompile(`(?m)(?:^  .*\n)+|(?:^\S.*\n)+`)

// writeHelpText converts a help text to Markdown, with its indented lines as code blocks.
func writeHelpText(w io.Writer, help string) {
	for _, block := range helpBlock.FindAllString(help+"\n", -1) {
		if block[0] == ' ' {
			fmt.Fprintf(w, "\n```text%s```\n", strings.ReplaceAll("\n"+block, "\n  ", "\n"))
		} else {
			paragraph(w, markdown(block))
		}
	}
}
