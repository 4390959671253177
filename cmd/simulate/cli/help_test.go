package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"interleave/internal/base/layout"
)

var (
	// helpRow matches the term of a row in a list of commands or flags, up to its description.
	helpRow = regexp.MustCompile(`^ {2,6}(?:[a-z]+|(?:-h, )?--[a-z-]+(?: \S+)?)  +`)
	// oddDefault matches a default that says nothing, or that follows another.
	oddDefault = regexp.MustCompile(`\(default:? "?(default|false|\[\]|<nil>|)"?\)|\(default[^()]*\) \(default`)
)

// helpScreens returns the arguments that print the help of c and of every command below it.
func helpScreens(c *cobra.Command) []string {
	screens := []string{strings.TrimPrefix(c.CommandPath(), "simulate") + " --help"}
	for _, sub := range c.Commands() {
		screens = append(screens, helpScreens(sub)...)
	}
	return screens
}

func TestLayoutOfEveryHelpScreen(t *testing.T) {
	for _, args := range append(helpScreens(newRootCommand(&environment{})), "run -h") {
		help := stdoutOf(t, strings.Fields(args)...)
		column := 0 // of the descriptions in the current list
		for line := range strings.SplitSeq(help, "\n") {
			if layout.Width(line) > 80 || strings.Contains(line, "\t") {
				t.Errorf("%s: a line is too wide, or has a tab: %q", args, line)
			}
			switch term := helpRow.FindString(line); {
			case !strings.HasPrefix(line, " "):
				column = 0
			case term != "" && column == 0:
				column = len(term)
			case term != "" && len(term) != column:
				t.Errorf("%s: the description does not start in column %d: %q", args, column, line)
			}
		}
		if odd := oddDefault.FindString(oneLine(help)); odd != "" {
			t.Errorf("%s has %q", args, odd)
		}
	}
	if odd := oddDefault.FindString(oneLine(stdoutOf(t, "man"))); odd != "" {
		t.Errorf("the manual page has %q", odd)
	}
}
