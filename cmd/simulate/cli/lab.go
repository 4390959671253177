package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"interleave/course/labs"
	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
)

// labCommand implements simulate lab.
type labCommand struct {
	env     *environment
	lab     *labs.Lab // nil if there is no argument
	details bool
	copyTo  string
	format  string
}

func newLabCommand(env *environment) *cobra.Command {
	cmd := &labCommand{env: env, format: "text"}
	c := &cobra.Command{
		Use:   "lab [NAME | DIR]",
		Short: "Run a textbook experiment on transactions",
		Long: `Each lab answers one question about transactions by running a few cases. Without
an argument, list the labs. A lab is a directory with a lab.yaml and SQL files:
use --copy to get an editable copy, then pass the directory to run it.`,
		Example: `  simulate lab write-skew --details
  simulate lab last-seat --copy my-lab`,
		ValidArgsFunction: completeList(labs.Names()),
		Args:              cmd.parseArgs,
		RunE:              cmd.run,
	}
	c.Flags().BoolVar(&cmd.details, "details", false, "show each case step by step")
	outputVar(c, &cmd.copyTo, "copy", directoryOutput, "copy the lab's files to a new `directory` for editing")
	choiceVar(c, &cmd.format, "format", []string{"text", "json"}, "output `format`: text or json")
	return c
}

// parseArgs opens the lab that the argument names, if there is one.
func (cmd *labCommand) parseArgs(_ *cobra.Command, args []string) (err error) {
	if len(args) > 1 {
		return badf("lab: unexpected argument %q: want one lab name or directory", args[1])
	}
	if len(args) == 1 {
		cmd.lab, err = labs.Open(args[0])
	}
	return err
}

func (cmd *labCommand) run(c *cobra.Command, _ []string) error {
	l := cmd.lab
	if l == nil {
		if cmd.copyTo != "" {
			cmd.env.note("nothing was copied: --copy needs the name of a lab")
		}
		return cmd.listLabs()
	}
	if cmd.copyTo != "" {
		if err := l.Copy(cmd.copyTo); err != nil {
			return bad(err)
		}
		cmd.env.show(fmt.Sprintf("Copied to %s. Run it with: simulate lab %s\n", cmd.copyTo, shell.Portable(cmd.copyTo)))
		return nil
	}
	cases, err := l.Play(c.Context())
	if err != nil {
		return bad(err)
	}
	if cmd.format == "json" {
		return cmd.env.showJSON("lab", map[string]any{"lab": l.Name, "question": l.Question, "cases": cases})
	}
	var text layout.Styled
	if cmd.details {
		err = l.WriteDetails(&text, cases)
	} else {
		err = l.WriteText(&text, cases, layout.ScreenWidth)
	}
	cmd.env.show(text.String())
	return err
}

// listLabs prints the name and the question of each lab.
func (cmd *labCommand) listLabs() error {
	t := &layout.Text{}
	names := labs.Names()
	width := 0
	for _, n := range names {
		width = max(width, layout.Width(n)+2)
	}
	for _, n := range names {
		l, err := labs.Open(n)
		if err != nil {
			return err
		}
		t.Wrap(layout.Pad(n, width), l.Question)
	}
	cmd.env.show(t.String())
	return nil
}
