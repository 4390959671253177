package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
)

// The intent files guess what a refused command line was meant to be. They only propose candidates: the commands' own flags
// and Args functions decide which are valid, in commandLine.valid. A guess is never run.

// intentError is an error with the commands that the user probably meant.
type intentError struct {
	cause  error
	advice string
}

func (e *intentError) Error() string { return e.cause.Error() + "\n" + e.advice }

// guess holds the candidates for one interpretation of a command line.
type guess struct {
	problem string // replaces the message of the error, if that would mislead
	lines   []commandLine
	command string // a complete command, in place of lines
}

func only(line commandLine) guess { return guess{lines: []commandLine{line}} }

// withIntent adds the commands that the user probably meant to err, the error of the command c.
func withIntent(env *environment, c *cobra.Command, err error) error {
	line := splitCommandLine(c, env.args)
	if advice := listCommands(env, line, []commandLine{splitCommandLine(c, withoutSingleQuotes(env.args))}); advice != "" {
		return &intentError{err, "In cmd.exe, only double quotes enclose an argument. Did you mean:" + advice}
	}
	for _, interpret := range []func(*cobra.Command, commandLine) guess{guessList, guessCommand, guessArguments, guessOwner, guessMetric, guessCommas} {
		g := interpret(c, line)
		advice := listCommands(env, line, g.lines)
		if g.command != "" {
			advice = "\n  " + input.Printable(env.program.invocation.Command(g.command))
		}
		if advice != "" {
			if g.problem != "" {
				err = badf("%s", g.problem)
			}
			return &intentError{err, "Did you mean:" + advice}
		}
	}
	return err
}

// withoutSingleQuotes joins the arguments between single quotes, which cmd.exe passes on as ordinary characters.
func withoutSingleQuotes(args []string) (joined []string) {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		last := i + slices.IndexFunc(args[i:], func(a string) bool { return strings.HasSuffix(a, "'") })
		if strings.HasPrefix(arg, "'") && last >= i {
			arg, i = strings.Trim(strings.Join(args[i:last+1], " "), "'"), last
		}
		joined = append(joined, arg)
	}
	return joined
}

// listCommands returns the valid candidates other than the line that was typed, each on a new line.
func listCommands(env *environment, typed commandLine, candidates []commandLine) (text string) {
	seen := [][]string{typed.args()}
	for _, l := range candidates {
		args := l.args()
		if !slices.ContainsFunc(seen, func(s []string) bool { return slices.Equal(s, args) }) && l.valid() {
			seen, text = append(seen, args), text+"\n  "+input.Printable(env.program.invocation.With(args...))
		}
	}
	return text
}
