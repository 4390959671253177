package cli

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"interleave/internal/base/layout"
	"interleave/sim/labs"
)

func (a *app) labCommand() *cobra.Command {
	var details bool
	var copyTo string
	format := "text"
	c := &cobra.Command{
		Use:   "lab [NAME | DIR]",
		Short: "Run a textbook experiment on transactions",
		Long: `Each lab answers one question about transactions by running a few cases. Without
an argument, list the labs. A lab is a directory with a lab.yaml and SQL files:
use --copy to get an editable copy, then pass the directory to run it.`,
		Example: `  simulate lab write-skew --details
  simulate lab last-seat --copy my-lab`,
		ValidArgsFunction: completeList(labs.Names()),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 1 {
				return badf("lab: unexpected argument %q: want one lab name or directory", args[1])
			}
			if len(args) == 0 {
				if copyTo != "" {
					a.note("nothing was copied: --copy needs the name of a lab")
				}
				return a.listLabs()
			}
			l, err := labs.Open(args[0])
			if err != nil {
				return bad(err)
			}
			if copyTo != "" {
				if err := l.Copy(copyTo); err != nil {
					return bad(err)
				}
				a.show(fmt.Sprintf("Copied to %s. Run it with: simulate lab %s\n", copyTo, copyTo))
				return nil
			}
			all, err := l.Play(c.Context())
			if err != nil {
				return bad(err)
			}
			var text layout.Styled
			switch {
			case format == "json":
				out, err := json.MarshalIndent(map[string]any{"lab": l.Name, "question": l.Question, "cases": all}, "", "  ")
				if err != nil {
					return fmt.Errorf("lab: %w", err)
				}
				_, err = fmt.Fprintf(a.out, "%s\n", out)
				return err
			case details:
				err = l.WriteDetails(&text, all)
			default:
				err = l.WriteText(&text, all, layout.ScreenWidth)
			}
			a.show(text.String())
			return err
		},
	}
	fl := c.Flags()
	fl.BoolVar(&details, "details", false, "show each case step by step")
	textVar(fl, &copyTo, "copy", "a new directory", "copy the lab's files to a new `directory` for editing")
	choiceVar(c, &format, "format", []string{"text", "json"}, "output `format`: text or json")
	return c
}

// listLabs names all labs with their questions.
func (a *app) listLabs() error {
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
	a.show(t.String())
	return nil
}
