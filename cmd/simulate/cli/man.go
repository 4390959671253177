package cli

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/sim"
)

// manCommand implements simulate man.
type manCommand struct{ env *environment }

func newManCommand(env *environment) *cobra.Command {
	cmd := &manCommand{env: env}
	return &cobra.Command{
		Use: "man", Args: noArgs,
		Short:   "Print the manual page",
		Long:    "Print the manual page in roff format. It contains the help of every command.",
		Example: "  simulate man | man -l -\n  simulate man > /usr/local/share/man/man1/simulate.1",
		RunE:    cmd.run,
	}
}

func (cmd *manCommand) run(*cobra.Command, []string) error {
	_, err := cmd.env.out.Write(manualPage())
	return err
}

// manualPage combines the help of all commands into one manual page.
func manualPage() []byte {
	var help, page bytes.Buffer
	root := newRootCommand(&environment{out: &help})
	fmt.Fprintf(&page, ".\\\" -*- coding: utf-8 -*-\n.TH SIMULATE 1 \"\" \"Interleave %s\" \"User Commands\"\n.nh\n.ad l\n", sim.Version)
	fmt.Fprintf(&page, ".SH NAME\nsimulate \\- %s\n", roffText(strings.ToLower(root.Short[:1])+root.Short[1:]))
	page.WriteString(".SH SYNOPSIS\n\\fBsimulate\\fR [\\fIcommand\\fR] [\\fIflags\\fR]\n.SH DESCRIPTION\n")
	writeOverview(&help, root)
	writeRoff(&page, help.String())
	for _, c := range root.Commands() {
		if c.Hidden || c.Name() == "help" {
			continue
		}
		prepareForManual(c)
		help.Reset()
		_ = c.Help()
		fmt.Fprintf(&page, ".SH %s\n", strings.ToUpper(c.CommandPath()))
		writeRoff(&page, help.String())
	}
	page.WriteString(".SH EXIT STATUS\n")
	writeRoff(&page, exitCodesHelp)
	return page.Bytes()
}

// prepareForManual hides the --help flag of c, and replaces the defaults that depend on the machine.
func prepareForManual(c *cobra.Command) {
	c.InitDefaultHelpFlag()
	c.Flags().VisitAll(func(f *pflag.Flag) {
		f.Hidden = f.Hidden || f.Name == "help"
		if f.Name == "jobs" || f.Name == "parallel" {
			f.DefValue = "the number of CPUs"
		}
	})
}

// columnGap separates the columns of a line of help.
var columnGap = regexp.MustCompile(`  +`)

// writeRoff converts the layout of a help text to roff. An unindented line is a heading if it ends in
// a colon, and otherwise running text. An indented line has one or more terms with their
// descriptions. A deeply indented line continues the last description.
func writeRoff(w io.Writer, help string) {
	const continuationIndent = 10
	paragraph := false // the next running text starts a paragraph
	for line := range strings.Lines(help) {
		text := strings.TrimSpace(line)
		indent := strings.Index(line, text)
		parts := columnGap.Split(text, -1)
		switch {
		case text == "":
			paragraph = true
		case indent == 0 && strings.HasSuffix(text, ":"):
			fmt.Fprintf(w, ".SS %s\n", roffText(strings.TrimSuffix(text, ":")))
			paragraph = false
		case indent == 0:
			if paragraph {
				fmt.Fprintln(w, ".PP")
			}
			fmt.Fprintln(w, roffText(text))
			paragraph = false
		case indent >= continuationIndent:
			fmt.Fprintln(w, roffText(text))
		case len(parts) == 1 || strings.HasPrefix(parts[1], "-"): // terms without descriptions
			fmt.Fprintf(w, ".TP\n\\fB%s\\fR\n", roffText(strings.Join(parts, " ")))
			paragraph = true
		default:
			for ; len(parts) > 1; parts = parts[2:] {
				fmt.Fprintf(w, ".TP\n\\fB%s\\fR\n%s\n", roffText(parts[0]), roffText(parts[1]))
			}
			paragraph = true
		}
	}
}

// roffText escapes the characters that are special in roff.
func roffText(s string) string {
	s = strings.NewReplacer(`\`, `\e`, "-", `\-`).Replace(s)
	if strings.HasPrefix(s, ".") || strings.HasPrefix(s, "'") {
		s = `\&` + s
	}
	return s
}
