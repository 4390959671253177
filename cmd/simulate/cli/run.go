package cli

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/sim/spec"
)

// runCommand implements simulate run.
type runCommand struct {
	env      *environment
	settings settingsFlags
	output   output

	jobs       int
	out        string
	part       partFlag
	wall       bool
	svg, trace string

	// Each of these flags replaces the usual comparison with something else.
	until     conditionFlag
	fixes     bool
	follow    requestFlag
	printSpec bool
	printLink string // the base URL of the link
}

func newRunCommand(env *environment) *cobra.Command {
	cmd := &runCommand{env: env, output: output{env: env}}
	c := &cobra.Command{
		Use:   "run",
		Short: "Simulate a workload and compare protocols (default command)",
		Long:  runIntro,
		Args:  noArgs,
		RunE:  cmd.run,
	}
	c.SetHelpFunc(printRunHelp)
	cmd.settings.define(c)
	cmd.output.define(c)
	jobsVar(c, &cmd.jobs, "runs")
	c.Flags().Var(&cmd.follow, "follow", "trace one request through its attempts: a request number, a transaction such as T74, or worst")
	outputVar(c, &cmd.svg, "svg", svgOutput, "write a timeline of the clients, or of the --follow request, to this SVG `file`")
	outputVar(c, &cmd.trace, "trace", traceOutput, "write an event trace to this `file` in Chrome trace format, for viewing in Perfetto")
	c.Flags().BoolVar(&cmd.wall, "wall", false, "add wall-clock time and memory use to JSON output; these values are not deterministic")
	outputVar(c, &cmd.out, "out", directoryOutput, "save the runs, CSV data, PDF figures and an HTML report in this `directory`; repeating or extending the command executes only the missing runs")
	c.Flags().Var(&cmd.until, "until", `find the highest load before a condition such as "p99 > 50ms" is met; varies the number of clients, or the arrival rate in an open loop`)
	c.Flags().BoolVar(&cmd.fixes, "fixes", false, "with --sql, try standard fixes for anomalies and compare their cost")
	cmd.part.define(c, "sweep or search")
	c.Flags().BoolVar(&cmd.printSpec, "print-spec", false, "print the settings as a spec file instead of running")
	c.Flags().StringVar(&cmd.printLink, "print-link", "", "print a web UI link to the runs instead of their results; the link points to simulate serve, or to the base `URL` given as --print-link=URL")
	c.Flags().Lookup("print-link").NoOptDefVal = "http://" + defaultWebAddress + "/"
	return c
}

func (cmd *runCommand) run(c *cobra.Command, _ []string) error {
	if err := cmd.resolveFlags(c); err != nil {
		return err
	}
	s, all, err := cmd.settings.expand(cmd.env, cmd.expand)
	if err != nil {
		return err
	}
	if err := cmd.recordPresentation(c, s, all); err != nil {
		return err
	}
	if cmd.printSpec {
		return cmd.showSpec(c, s)
	}
	if err := checkOutputSettings(s); err != nil {
		return err
	}
	if err := s.CheckFiles(all); err != nil {
		return bad(err)
	}
	if err := cmd.checkMetrics(c, all); err != nil {
		return err
	}
	if name := firstEnabled(c, "fixes", "wall"); name != "" && hasPeaks(all) {
		return badf("%s: cannot be used with --clients peak: find the peak first, and give its number of clients", name)
	}
	cmd.output.noteUnused(cmd.out != "")
	runs := cmd.part.selectRuns(cmd.env, all, cmd.until.isSet() || hasPeaks(all))
	cmd.output.part = cmd.part.part()
	if err := cmd.checkFollow(runs); err != nil {
		return err
	}
	if err := cmd.prepareFiles(runs); err != nil {
		return err
	}

	cmd.output.suggest = cmd.suggestions(c, s, all)
	ctx, sw := c.Context(), cmd.newSweep(s, all)
	defer cmd.env.claim.Release()
	defer cmd.output.files.list(cmd.env, cmd.output.format)
	if cmd.output.format.isText() { // the other formats are read by programs
		defer func() { listExperiment(cmd.env, cmd.out, sw.written) }()
	}
	switch {
	case cmd.until.isSet():
		return cmd.findLimits(ctx, sw, all, runs)
	case cmd.fixes:
		return compareFixes(ctx, sw, runs)
	case cmd.follow.isSet():
		return followRequest(ctx, sw, runs, cmd.follow)
	}
	sw.link.link = cmd.settings.parsedLink
	if cmd.printLink != "" {
		if err := sw.link.preparePrinting(cmd.printLink, s, runs); err != nil {
			return err
		}
	}
	return sw.compare(ctx, runs)
}

// expand returns the runs of s. --fixes shows each seed on its own, so it does not pool them.
func (cmd *runCommand) expand(s *spec.Spec) ([]spec.Run, error) {
	if cmd.fixes && s.Texts("run-length") == nil && strings.Count(s.Get("seed"), ",")+1 >= spec.PooledSeeds {
		if err := s.Set("run-length", "single"); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

// newSweep returns the sweep of s. all holds every run of s, including those that --part does not select.
func (cmd *runCommand) newSweep(s *spec.Spec, all []spec.Run) *sweep {
	stored := store.Sweep{Dir: cmd.out, Spec: s, Runs: all, Variants: cmd.fixes, Claim: &cmd.env.claim, Log: cmd.env.err}
	var modes pool.Chooser
	switch {
	case s.Texts("replication") != nil || cmd.trace != "" || cmd.fixes || cmd.wall: // --wall measures the library too.
	case cmd.until.isSet():
		modes = &pool.SearchModes{}
		for i := range all { // Every part must begin with the same run.
			modes.Of(&all[i])
		}
	default:
		modes = pool.ChooseModes(all)
	}
	return &sweep{
		env:        cmd.env,
		spec:       s,
		executor:   &executor{env: cmd.env, parallel: cmd.jobs, store: stored, modes: modes, wall: cmd.wall, trace: cmd.trace},
		output:     &cmd.output,
		link:       linkReporter{env: cmd.env},
		svg:        cmd.svg,
		experiment: cmd.out != "" && !cmd.part.isSet() && !cmd.until.isSet(),
	}
}

// resolveFlags resolves --part auto and --details, and rejects conflicting flags.
func (cmd *runCommand) resolveFlags(c *cobra.Command) error {
	if err := cmd.part.check(cmd.env, cmd.out); err != nil {
		return err
	}
	traced := cmd.follow.isSet() || cmd.svg != "" || cmd.trace != ""
	switch {
	case cmd.until.isSet() && traced:
		return badf("until: cannot be used with --follow, --svg or --trace: run the search first, then use them with a fixed load")
	case cmd.fixes && (cmd.until.isSet() || traced || cmd.part.isSet()):
		return badf("fixes: cannot be used with --until, --follow, --svg, --trace or --part")
	case cmd.wall && cmd.out != "":
		return badf("wall: cannot be used with --out: wall-clock measurements are not reproducible")
	}
	if err := cmd.output.resolve(); err != nil {
		return err
	}
	if cmd.until.isSet() && cmd.out != "" {
		cmd.settings.recordFiles()
	}
	if name := firstEnabled(c, "until", "fixes", "follow", "part", "print-spec"); name != "" && cmd.printLink != "" {
		return badf("print-link: cannot be used with --%s, which a link cannot express: want only one of them", name)
	}
	return nil
}

// recordPresentation calls output.record, unless the command prints no comparison.
func (cmd *runCommand) recordPresentation(c *cobra.Command, s *spec.Spec, runs []spec.Run) error {
	if mode := firstEnabled(c, "until", "fixes", "follow", "print-link"); mode != "" {
		if given := givenFlags(c, layoutNames...); len(given) > 0 {
			return badf("%s: cannot be used with --%s: want only one of them", given[0], mode)
		}
		return nil
	}
	return cmd.output.record(s, runs)
}

// showSpec implements --print-spec.
func (cmd *runCommand) showSpec(c *cobra.Command, s *spec.Spec) error {
	for _, name := range givenFlags(c, "metric", "require", "until", "fixes", "follow", "out", "html", "figures", "svg", "trace") {
		if name != "metric" || s.Get(name) == "" {
			cmd.env.note("--" + name + " has no effect with --print-spec, and is not part of a spec")
		}
	}
	text := s.ASCIIYAML()
	if ignored := s.IgnoredTestbedSettings(); ignored != nil {
		text += "\n# These settings of the configuration were ignored:\n" + strings.Join(layout.Fill("#   ", "#   ", ignored, 80), "\n") + "\n"
	}
	_, err := io.WriteString(cmd.env.out, text)
	return err
}

// checkMetrics rejects a metric in --metric, --require or --until that the runs will not measure. It
// also rejects --metric and --require in the modes that ignore them.
func (cmd *runCommand) checkMetrics(c *cobra.Command, runs []spec.Run) error {
	given, mode := givenFlags(c, "metric", "require"), firstEnabled(c, "until", "fixes", "follow", "print-link")
	if len(given) > 0 && mode != "" {
		return badf("%s: cannot be used with --%s: want only one of them", given[0], mode)
	}
	metrics := &cmd.output.metrics
	if cmd.part.isSet() && slices.ContainsFunc(metrics.require.all.Metrics(), metric.Metric.NeedsBaseline) {
		return badf("require: throughput_lost cannot be used with --part, since the baseline may be in another part: want it in the final command without --part")
	}
	scope, until := scopeOfRuns(runs), cmd.until.all.Metrics()
	if slices.ContainsFunc(until, func(m metric.Metric) bool { return m.NeedsBaseline() || m.Faults && scope.baseline }) {
		return badf("until: %q is not measured in every run: want a fault plan for all runs, and a metric other than throughput_lost", cmd.until.String())
	}
	if err := scope.check("until", until...); err != nil {
		return err
	}
	return metrics.check(scope)
}

// checkFollow rejects the flags and sweeps that cannot be combined with --follow.
func (cmd *runCommand) checkFollow(runs []spec.Run) error {
	switch files := &cmd.output.files; {
	case !cmd.follow.isSet():
		return nil
	case cmd.output.format.isDataOnly():
		return badf("follow: cannot be used with --format %s: want text or --format json", cmd.output.format)
	case files.html != "", files.figures != "", cmd.trace != "":
		return badf("follow: cannot be used with --html, --figures or --trace: want --svg for a diagram")
	case !cmd.follow.worst && hasPeaks(runs):
		return badf("follow: request %s cannot be traced with --clients peak: want the number of clients of its run, or --follow worst", &cmd.follow)
	case historyFileOf(runs) != "":
		return badf("follow: cannot be used with --history: want only one of them")
	case !cmd.follow.worst && cmd.out != "":
		return badf("follow: tracing request %s stores no results: want --follow worst, or no --out", &cmd.follow)
	case len(runs) > 1 && !cmd.follow.worst:
		return badf("follow: request %s is ambiguous across %d runs: want a single run, such as --protocol 2pl --distribution zipfian, or --follow worst", &cmd.follow, len(runs))
	default:
		return nil
	}
}

// prepareFiles checks that the output files are distinct and writable, and that --trace has only one
// run to record.
func (cmd *runCommand) prepareFiles(runs []spec.Run) error {
	if cmd.trace != "" && len(runs) > 1 {
		return badf("trace: %s cannot hold %d runs: want a single run, such as --protocol 2pl --distribution zipfian", cmd.trace, len(runs))
	}
	flagOf := map[string]string{} // by path
	for _, f := range []struct {
		flag, path string
		checked    bool // Spec.CheckFiles or reportFiles.prepare checks that it is writable.
	}{
		{"history", historyFileOf(runs), true},
		{"html", cmd.output.files.html, true},
		{"svg", cmd.svg, false},
		{"trace", cmd.trace, false},
	} {
		if f.path == "" {
			continue
		}
		if other := flagOf[filepath.Clean(f.path)]; other != "" {
			return badf("%s: %s is also the output of --%s: want a different file", f.flag, f.path, other)
		}
		flagOf[filepath.Clean(f.path)] = f.flag
		if f.checked {
			continue
		}
		if err := checkWritable(f.flag, f.path); err != nil {
			return err
		}
	}
	return cmd.output.files.prepare()
}

func hasPeaks(runs []spec.Run) bool {
	return slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak })
}

// historyFileOf returns the history file of the first run, or "" if there is none.
func historyFileOf(runs []spec.Run) string {
	if len(runs) == 0 {
		return ""
	}
	return runs[0].History
}
