package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/render/prose"
	"interleave/sim/spec"
)

// applyLinkFlags gives c the flags of a link, such as budget or metric, unless the command line has them.
// If the link is for another command than c, it returns a note that says so.
func applyLinkFlags(c *cobra.Command, address string) (notes []string, err error) {
	fields, err := weblink.Parse(address)
	if err != nil {
		return nil, err
	}
	e, err := weblink.ExperimentOf(fields)
	if err != nil || e.Command == "run" && c.Name() != "run" {
		return nil, err
	}
	if e.Command != c.Name() {
		return []string{"only the settings of the link apply; simulate " + e.Command + " --link repeats its experiment"}, nil
	}
	objectiveGiven := c.Flags().Changed("maximize") || c.Flags().Changed("minimize")
	overridden := func(f weblink.Field) bool {
		return c.Flags().Changed(f.Name) || objectiveGiven && (f.Name == "maximize" || f.Name == "minimize")
	}
	for _, f := range slices.DeleteFunc(e.Flags, overridden) {
		if err := c.Flags().Set(f.Name, f.Value); err != nil {
			return nil, fmt.Errorf("link: %w", err)
		}
	}
	return nil, nil
}

// printLink implements --print-link. It executes the runs, because a link records their digest.
func (cmd *runCommand) printLink(c *cobra.Command) error {
	s, all, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	sw, err := cmd.newSweep(c, s, all, plainSweep)
	if err != nil {
		return err
	}
	defer sw.close()
	sw.link.link = cmd.settings.parsedLink
	if err := sw.link.preparePrinting(cmd.linkBase, s, all); err != nil {
		return err
	}
	return sw.compare(c.Context())
}

// linkReporter relates the results of a sweep to a link of the web UI. It either prints a new link,
// or checks the results against the link that --link gave.
type linkReporter struct {
	env     *environment
	link    live.Link
	baseURL string // set by --print-link
}

// preparePrinting replaces l.link with a link to the runs of s, which the report
// method will print. If the old link (from --link) defines an exercise, the new link keeps it.
func (l *linkReporter) preparePrinting(baseURL string, s *spec.Spec, runs []spec.Run) error {
	task := l.link.Task
	l.link, l.baseURL = live.LinkTo(s), baseURL
	l.link.Task = task
	if _, err := l.link.Spec(); err != nil {
		return badf("print-link: %w", err)
	}
	if _, _, err := l.link.Open(); err != nil {
		l.env.note("the web UI will reject this " + err.Error() + "; it still works with --link")
	}
	noteExtensionsInLink(l.env, runs)
	return nil
}

// report prints the link if --print-link was given, and returns true in that case. Otherwise, it prints whether
// the results match those recorded in --link, and whether they solve that link's exercise.
func (l *linkReporter) report(s *spec.Spec, results []*reports.Result) (printed bool) {
	if l.baseURL != "" {
		fmt.Fprintln(l.env.out, l.baseURL+"#"+l.link.Ran(results).String())
		return true
	}
	switch l.link.Verdict(results) {
	case live.Unknown:
	case live.Same:
		l.env.note("results match the link (identical events)")
	case live.OtherVersion:
		l.env.notef("results differ from the link, which is from version %q; this is %s", l.link.Version, version())
	case live.Different:
		l.env.note("results differ from the link: it was edited, or is from another build of this version")
		l.env.fail()
	}
	if exercise := l.link.Judge(s, results); exercise != nil {
		l.reportExercise(exercise, results)
	}
	return false
}

// reportExercise says whether an exercise is solved, and why.
func (l *linkReporter) reportExercise(e *live.Exercise, results []*reports.Result) {
	if e.Undecided {
		l.env.withhold()
	} else if !e.Solved {
		l.env.fail()
	}
	l.env.notef("exercise %s: %s", e.Code, e.Verdict)
	// Every line of the task has the prefix, so that it cannot pass for a line of the verdict.
	for line := range strings.Lines(l.link.Text) {
		fmt.Fprintf(l.env.err, "  task: %s\n", input.Printable(strings.TrimRight(line, "\r\n")))
	}
	if e.Requires != "" {
		fmt.Fprintf(l.env.err, "  the exercise requires %s\n", e.Requires)
	}
	for i, r := range results {
		reaches := map[gate.Verdict]string{gate.Met: "reaches", gate.Inconclusive: "is inconclusive on", gate.Missed: "misses"}[e.Runs[i].Verdict]
		but := ""
		if weakness := e.Isolation[i].Weakness; weakness != "" && e.Runs[i].Verdict == gate.Met {
			but = ", but " + weakness
		}
		fmt.Fprintf(l.env.err, "  %s %s the goal %s%s\n", r.Settings().ProtocolLabel, reaches, input.Printable(e.Goal), but)
		fmt.Fprintf(l.env.err, "    %s\n", prose.Wrap(input.Printable(e.Runs[i].Values.String()), max(l.env.terminal.width, layout.ScreenWidth)-4, "      "))
	}
	unchanged := true
	for _, f := range e.Fixed {
		if f.Changed {
			unchanged = false
			fmt.Fprintf(l.env.err, "  %s is fixed at %s, but was changed to %s\n", f.Name, input.Printable(f.Value), input.Printable(f.Now))
		}
	}
	if unchanged {
		fmt.Fprintln(l.env.err, "  all fixed settings are unchanged")
	}
}

// resolveLink returns the link that a value of --link gives: the one in the value itself, or in the file that it names.
func resolveLink(value string) (link string, notes []string, _ error) {
	info, err := os.Stat(value)
	isFile := err == nil && !info.IsDir()
	switch {
	case isFile && hasRuns(value):
		return value, []string{fmt.Sprintf("link: %s is read as settings; for the file, write ./%[1]s", value)}, nil
	case !isFile && (strings.ContainsAny(value, "#=") || strings.Contains(value, "://")):
		return weblink.Unwrap(value), nil, nil
	}
	const want = "want a URL from the web UI or from --print-link, or a file that has one on a single line"
	text, err := input.ReadFile(value, spec.MaxFileBytes)
	if err != nil {
		return "", nil, fmt.Errorf("link: %w: %s", err, want)
	}
	if link, err = weblink.Find(string(text)); err != nil {
		return "", nil, fmt.Errorf("link: %s %w: %s", value, err, want)
	}
	return link, nil, nil
}

// hasRuns reports whether a text is a link with valid settings.
func hasRuns(text string) bool {
	link, err := live.ParseLink(text)
	if err != nil {
		return false
	}
	_, runs, _ := link.Open() // Runs come with an error if only the web UI rejects them.
	return runs != nil
}
