package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/names"
	"interleave/internal/base/shell"
)

// verbs maps the words of other tools to command lines. In each entry, the first alternative that is valid for the
// other arguments applies.
var verbs = []struct {
	words string
	lines []string
}{
	{"plot plots graph graphs chart charts draw figure figures visualize visualise viz", []string{"report --figures figures", "run --figures figures"}},
	{"html", []string{"report --html report.html", "run --html report.html"}},
	{"export csv", []string{"report --format csv", "run --format csv"}},
	{"bench benchmark sim simulate start exec execute sweep measure rank demo", []string{"run"}},
	{"diff cmp regress", []string{"compare", "compare --help"}},
	{"show view print results summary analyze analyse stats", []string{"list", "report"}},
	{"ls info describe", []string{"list"}},
	{"validate reproduce replay", []string{"verify"}},
	{"optimize optimise", []string{"tune"}},
	{"web ui gui server", []string{"serve"}},
	{"trace follow", []string{"run --follow worst"}},
	{"init new config", []string{"run --print-spec"}},
	{"labs tutorial examples learn", []string{"lab"}},
	{"study studies", []string{"list experiments"}},
}

// guessCommand interprets a first word that is another name for a command, a misspelt command, or a kind of list.
func guessCommand(c *cobra.Command, line commandLine) (g guess) {
	if c.HasParent() || len(line.words) == 0 || meaningsOf(line.words[0], false) != nil {
		return g
	}
	verb, rest := strings.ToLower(line.words[0]), line.words[1:]
	g.problem = fmt.Sprintf("command: %q is unknown", line.words[0])
	var targets []string
	for _, v := range verbs {
		if slices.Contains(strings.Fields(v.words), verb) {
			targets = v.lines
		}
	}
	if listed := line.as("list", verb); len(rest) == 0 && listed.valid() {
		g.lines = []commandLine{listed}
		return g
	}
	if nearest := names.Nearest(verb, commandNames(c)); targets == nil && nearest != "" {
		targets = []string{nearest}
	}
	for _, text := range targets {
		args := strings.Fields(text)
		owner, _, _ := c.Find(args[:1]) // Every target names a command.
		target := splitCommandLine(owner, args)
		g.lines = guessArguments(owner, line.as(target.command, slices.Concat(target.words, rest)...).with(target.flags...)).lines
		if slices.ContainsFunc(g.lines, commandLine.valid) {
			break
		}
	}
	return g
}

// guessOwner interprets flags of run that were given to a command that reads results.
func guessOwner(c *cobra.Command, line commandLine) (g guess) {
	if c.Name() != "report" && c.Name() != "compare" || !slices.ContainsFunc(line.flags, func(f flagArg) bool { return c.Flags().Lookup(f.name) == nil }) {
		return g
	}
	if line.words == nil {
		return only(line.as("run"))
	}
	if c.Name() != "report" || slices.Contains(line.words, "-") || !line.as("run").valid() {
		return g
	}
	if results, err := readResults(&environment{err: io.Discard}, line.words[0]); err == nil {
		if arguments := storedSweep(line.words, results); arguments != "" {
			g.command = "simulate run " + arguments + " " + shell.Join(line.as("").args()...)
		}
	}
	return g
}
