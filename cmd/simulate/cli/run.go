package cli

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/metric"
	"interleave/sim/pool"
	"interleave/sim/pool/seeds"
	"interleave/sim/pool/store"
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

	// These flags select a mode; see runmode.go.
	until    conditionFlag
	fixes    bool
	follow   requestFlag
	linkBase string // the URL of --print-link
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
	outputVar(c, &cmd.out, "out", directoryOutput, "output `directory`, in which to save the runs, CSV data, PDF figures and an HTML report; repeating or extending the command executes only the missing runs")
	c.Flags().Var(&cmd.until, "until", `find the highest load before a condition such as "p99 > 50ms" is met; varies the number of clients, or the arrival rate in an open loop`)
	markMetricFlags(c, "until")
	c.Flags().BoolVar(&cmd.output.why, "why", false, "explain the cause of a lead: repeat the leader and its best slower rival with one cost at a time removed for both, such as conflicts, network delay, the log or CPU time")
	c.Flags().BoolVar(&cmd.fixes, "fixes", false, "with --sql, try standard fixes for anomalies and compare their cost")
	cmd.part.define(c, "sweep or search")
	c.Flags().Bool("print-spec", false, "print the settings as a spec file instead of running")
	c.Flags().StringVar(&cmd.linkBase, "print-link", "", "print a web UI link to the runs instead of their results; the link points to simulate serve, or to the base `URL` given as --print-link=URL")
	c.Flags().Lookup("print-link").NoOptDefVal = "http://" + defaultWebAddress + "/"
	return c
}

func (cmd *runCommand) run(c *cobra.Command, _ []string) error {
	if err := cmd.part.check(cmd.env, cmd.out); err != nil {
		return err
	}
	mode := cmd.chooseMode(c)
	if err := mode.checkFlags(c); err != nil {
		return err
	}
	if cmd.wall && cmd.out != "" {
		return badf("wall: cannot be used with --out: wall-clock measurements are not reproducible")
	}
	if cmd.output.why && cmd.part.isSet() {
		return badf("why: cannot be used with --part, since the rival may be in another part: want it in the final command without --part")
	}
	if err := cmd.output.resolve(cmd.out); err != nil {
		return err
	}
	cmd.settings.addsSeeds = mode.addsSeeds
	return mode.run(c)
}

// compare is the default mode. It executes the runs and ranks their results.
func (cmd *runCommand) compare(c *cobra.Command) error {
	s, all, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	if err := cmd.output.record(s, all); err != nil {
		return err
	}
	if err := cmd.checkMetrics(all); err != nil {
		return err
	}
	sw, err := cmd.newSweep(c, s, all, plainSweep)
	if err != nil {
		return err
	}
	defer sw.close()
	sw.link.link = cmd.settings.parsedLink
	return sw.compare(c.Context())
}

// checkMetrics rejects a metric in --metric or --require that the runs will not measure.
func (cmd *runCommand) checkMetrics(runs []spec.Run) error {
	metrics := &cmd.output.metrics
	if cmd.part.isSet() && slices.ContainsFunc(metrics.require.all.Metrics(), metric.Metric.NeedsBaseline) {
		return badf("require: throughput_lost cannot be used with --part, since the baseline may be in another part: want it in the final command without --part")
	}
	return metrics.check(scopeOfRuns(runs))
}

// printSpec implements --print-spec. It refuses no flag, so that it can be added to a command that works.
func (cmd *runCommand) printSpec(c *cobra.Command) error {
	s, all, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	if err := cmd.output.record(s, all); err != nil {
		return err
	}
	for _, name := range givenFlags(c, "metric", "require", "why", "until", "fixes", "follow", "out", "html", "figures", "svg", "trace") {
		if name != "metric" || s.Get(name) == "" {
			cmd.env.note("--" + name + " has no effect with --print-spec, and is not part of a spec")
		}
	}
	text := s.ASCIIYAML()
	if ignored := s.Provenance().Ignored; ignored != nil {
		text += "\n# These settings of the configuration were ignored:\n" + strings.Join(layout.Fill("#   ", "#   ", ignored, 80), "\n") + "\n"
	}
	_, err = io.WriteString(cmd.env.out, text)
	return err
}

// sweepKind says how the runs that a mode executes relate to those of the spec.
type sweepKind int

const (
	plainSweep    sweepKind = iota // They are the same.
	variantSweep                   // Each run of the spec has variants.
	searchedSweep                  // A search chooses their load.
)

// newSweep checks the outputs, and returns the sweep of s, which the caller must close. all holds every run of s,
// including those that --part does not select.
func (cmd *runCommand) newSweep(c *cobra.Command, s *spec.Spec, all []spec.Run, kind sweepKind) (*sweep, error) {
	if err := cmd.env.checkRunFiles(s, all, cmd.trace); err != nil {
		return nil, err
	}
	if cmd.wall && hasPeaks(all) {
		return nil, peakConflict("wall")
	}
	cmd.output.noteUnused(cmd.out != "")
	runs := cmd.part.selectRuns(cmd.env, all, kind == searchedSweep || hasPeaks(all))
	if err := cmd.prepareFiles(runs); err != nil {
		return nil, err
	}
	cmd.output.part = cmd.part.part()
	cmd.output.suggest = cmd.suggestions(c, s, all)
	stored := store.Sweep{Dir: cmd.out, Spec: s, Runs: all, Variants: kind == variantSweep, Claim: &cmd.env.claim, Log: cmd.env.err}
	// Watch repeats and judges only the runs that a link names.
	link := cmd.settings.parsedLink
	isForWatch := cmd.linkBase != "" || link.Digest != "" || link.Goal != ""
	addsSeeds := s.HasAutoSeeds() || kind == plainSweep && !isForWatch && s.MayAddSeeds(all)
	if addsSeeds {
		stored.Runs = seeds.Possible(all)
	}
	return &sweep{
		env:        cmd.env,
		spec:       s,
		runs:       runs,
		otherParts: commandsBeside(runs, all),
		executor:   &executor{env: cmd.env, parallel: cmd.jobs, store: stored, modes: cmd.replicationChooser(s, all, kind), wall: cmd.wall, trace: cmd.trace},
		output:     &cmd.output,
		link:       linkReporter{env: cmd.env},
		svg:        cmd.svg,
		addsSeeds:  addsSeeds && !cmd.part.isSet(), // A part cannot see which winners are open.
		experiment: cmd.out != "" && !cmd.part.isSet() && kind != searchedSweep,
	}, nil
}

// replicationChooser decides which runs may use the model of Raft instead of the library. It returns nil if none may.
func (cmd *runCommand) replicationChooser(s *spec.Spec, all []spec.Run, kind sweepKind) pool.Chooser {
	switch {
	case s.Texts("replication") != nil || cmd.trace != "" || kind == variantSweep || cmd.wall: // --wall measures the library too.
		return nil
	case kind == searchedSweep || s.HasAutoSeeds():
		modes := &pool.SearchModes{}
		for i := range all { // Every part must begin with the same run.
			modes.Of(&all[i])
		}
		return modes
	default:
		return pool.ChooseModes(all)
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
		checked    bool // checkRunFiles or reportFiles.prepare checks that it is writable.
	}{
		{"history", historyFileOf(runs), true},
		{"html", cmd.output.files.html, true},
		{"svg", cmd.svg, false},
		{"trace", cmd.trace, true},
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
		if err := cmd.env.checkWritable(f.flag, f.path); err != nil {
			return err
		}
	}
	return cmd.output.files.prepare(cmd.env)
}

func hasPeaks(runs []spec.Run) bool {
	return slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak })
}

func peakConflict(flag string) error {
	return badf("%s: cannot be used with --clients peak: find the peak first, and give its number of clients", flag)
}

// historyFileOf returns the history file of the first run, or "" if there is none.
func historyFileOf(runs []spec.Run) string {
	if len(runs) == 0 {
		return ""
	}
	return runs[0].History
}
