package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const rootIntro = `Interleave is a deterministic simulator of distributed concurrency control. It
runs transactions on sharded, replicated storage in virtual time, compares the
protocols' performance and checks the isolation and data of every run.

Usage: simulate [COMMAND] [flags]

Examples:
  simulate                                  run the default comparison
  simulate --protocol 2pl,occ --distribution zipfian --theta 0.5,0.9,1.2
  simulate run --print-spec > mine.yaml     save the settings as a spec file
  simulate --spec mine.yaml --out results   run a spec and save its results
`

const rootFooter = `
Run "simulate help COMMAND" for a command's flags, or "simulate help TOPIC" for
a term. Without a command, the flags are those of run; see "simulate run -h".
`

// exitCodesHelp ends both the help of the root command and the manual page.
const exitCodesHelp = "0 success; 1 failure; 2 bad input; 3 inconclusive; 130 interrupted.\n"

// configureHelp installs the help command, and the help of every command that has not set its own.
func configureHelp(root *cobra.Command, env *environment) {
	root.SetHelpCommand(&cobra.Command{
		Use: "help [COMMAND | TOPIC]", Short: "Print the help of a command, or look up a topic in the manual",
		RunE: func(help *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return printTopic(env, help, args)
			}
			return c.Help()
		},
	})
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), "FlagUsages", fmt.Sprint("FlagUsagesWrapped ", helpWidth)))
	standard := root.HelpFunc()
	root.SetHelpFunc(func(c *cobra.Command, args []string) {
		if c == root {
			writeOverview(c.OutOrStdout(), root)
			fmt.Fprint(c.OutOrStdout(), "Exit codes: "+exitCodesHelp)
			return
		}
		// The many settings of run would obscure the command's own flags.
		c.Flags().VisitAll(func(f *pflag.Flag) { f.Hidden = f.Hidden || isSetting(f) })
		if env.program.invocation.OneLine {
			c.Example = strings.ReplaceAll(c.Example, "\\\n    ", "")
		}
		standard(c, args)
	})
}

// writeOverview introduces the program and lists its commands. Cobra's template is not used, because
// it would add every flag of run.
func writeOverview(w io.Writer, root *cobra.Command) {
	fmt.Fprint(w, rootIntro)
	width := 0
	for _, name := range commandNames(root) {
		width = max(width, len(name))
	}
	for _, g := range root.Groups() {
		fmt.Fprintf(w, "\n%s\n", g.Title)
		for _, c := range root.Commands() {
			if c.GroupID == g.ID && c.IsAvailableCommand() {
				describe(w, "  %s  ", fmt.Sprintf("%-*s", width, c.Name()), c.Short)
			}
		}
	}
	fmt.Fprint(w, rootFooter)
}
