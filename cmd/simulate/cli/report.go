package cli

import (
	"bufio"
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/sqlfix"
	"interleave/experiments/formerdefaults"
	"interleave/experiments/htmlreport"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/namedrows"
	"interleave/reports/render/runtext"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// reportCommand implements simulate report.
type reportCommand struct {
	env    *environment
	output output

	experiment *spec.Spec // has the metric and the layout of the results, if they are of one directory
	unmeasured []string   // the commands of the runs that any of the measurements lacks
	missing    []string   // those that any of the result files lacks
}

func newReportCommand(env *environment) *cobra.Command {
	cmd := &reportCommand{env: env, output: output{env: env}}
	c := &cobra.Command{
		Use:   "report PATH...",
		Short: "Print or plot stored results",
		Long: `Print or plot stored results without running a simulation.

PATH is a directory written by simulate run --out, a file written by simulate
run --format json, or - for standard input. Several paths are merged into one
comparison; duplicate runs count once.

PATH can also be the --out directory of measure, --until, tune, sensitivity or
calibrate, or one file written by the last three with --format json.`,
		Example: `  simulate run --theta 0..1.2:0.1 --seed 1..5 --out sweep
  simulate report sweep --metric p99 --require "abort_ratio < 50%"
  simulate report sweep --html sweep.html
  simulate report sweep --figures figures --charts throughput,aborts`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return badf("report: missing PATH: want an --out directory or a JSON result file")
			}
			return nil
		},
		RunE: cmd.run,
	}
	cmd.output.define(c)
	c.Flags().BoolVar(&cmd.output.why, "why", false, "explain the cause of a lead, from the controls that simulate run --why has stored")
	cmd.output.metrics.deferProtocolMetrics()
	return c
}

func (cmd *reportCommand) run(c *cobra.Command, paths []string) error {
	if err := cmd.output.resolve(""); err != nil {
		return err
	}
	for _, path := range paths {
		if kind := cmd.kindOf(path); searchReaders[kind].read != nil {
			return cmd.reportSearch(c, path, kind)
		}
	}
	if len(paths) == 1 && isLimitsFile(paths[0]) && cmd.asksOnlyForAnswer(c) {
		return cmd.reportSearchDir(c, filepath.Dir(paths[0]), []store.Kind{store.Limits})
	}
	if kinds := store.KindsIn(paths[0]); len(paths) == 1 && len(kinds) > 0 {
		return cmd.reportSearchDir(c, paths[0], kinds)
	}
	return cmd.reportRuns(paths)
}

// reportRuns presents stored runs as simulate run does.
func (cmd *reportCommand) reportRuns(paths []string) error {
	all, err := cmd.mergeResults(paths)
	if err != nil {
		return err
	}
	o, experiment := &cmd.output, cmp.Or(cmd.experiment, spec.New())
	if name := experiment.Get("metric"); name != "" && o.metrics.rank.given == nil {
		o.metrics.rank.given = []string{name}
	}
	if err := cmp.Or(o.metrics.resolve(all), o.layout.record(experiment), o.layout.check(cmd.env, experiment, all)); err != nil {
		return err
	}
	if err := o.files.prepare(o.env); err != nil {
		return err
	}
	o.noteUnused(false)
	if o.files.html != "" { // The page shows the commands.
		if at := slices.IndexFunc(all, formerdefaults.Needed); at >= 0 {
			cmd.noteFormerDefaults(all[at].Version)
		}
	}
	labelled, err := sqlfix.LabelScripts(all)
	if err != nil {
		return err
	}
	cmd.markMissing(paths, all, labelled)
	if err := o.writeHTML(experiment, labelled, htmlreport.Pictures{}); err != nil {
		return err
	}
	defer o.files.list(cmd.env, o.format)
	if err := o.writeFigures(experiment, formerdefaults.Pinned(all)); err != nil {
		return err
	}
	if o.format.isText() {
		all = labelled
	}
	cmd.env.failOnVerdicts(all...)
	if o.format.isText() {
		o.suggest = cmd.suggestions(paths, all)
	}
	if err := o.print(experiment, all); err != nil {
		return resultsWriteError(err)
	}
	o.printWhy(all)
	o.checkThresholds(labelled)
	return nil
}

// markMissing reports the runs that the experiments at paths lack, and records them in both forms of the results.
func (cmd *reportCommand) markMissing(paths []string, all, labelled []*reports.Result) {
	const maxNamed = 5
	simulated := runset.Lacking(all, append(store.Missing(slices.DeleteFunc(slices.Clone(paths), store.IsMeasurement), all), cmd.missing...))
	if simulated != nil {
		cmd.env.notef("%s missing; repeat the simulate run command to resume", plural(len(simulated), "run"))
	} else {
		for _, path := range paths {
			if err := store.CheckAutoSeeds(path); err != nil {
				cmd.env.notef("%v; it may add seeds", err)
			}
		}
	}
	unmeasured := runset.Lacking(all, cmd.unmeasured)
	if n := len(unmeasured); n > 0 {
		cmd.env.notef("%s not measured; repeat the simulate measure command:", plural(n, "run"))
		for _, command := range unmeasured[:min(n, maxNamed)] {
			fmt.Fprintf(cmd.env.err, "  missing: %s\n", input.Printable(strings.TrimPrefix(runset.Arguments(shell.Requote(command)), "simulate measure ")))
		}
		if n > maxNamed {
			fmt.Fprintf(cmd.env.err, "  and %d more\n", n-maxNamed)
		}
	}
	missing := slices.Concat(simulated, unmeasured)
	setMissing(slices.Concat(all, labelled), missing)
	if missing != nil {
		cmd.env.withhold()
	}
}

// noteFormerDefaults warns that the stored commands of an earlier version now select other runs.
func (cmd *reportCommand) noteFormerDefaults(version string) {
	cmd.env.notef("defaults have changed since version %s: to repeat its experiments, add --defaults %[1]s to their commands", version)
}

// mergeResults reads the runs of all paths, without duplicates.
func (cmd *reportCommand) mergeResults(paths []string) ([]*reports.Result, error) {
	var all []*reports.Result
	seen := map[string]bool{}
	var sources []provenance
	for _, path := range paths {
		results, err := readStored(cmd.env, path)
		if err != nil {
			return nil, err
		}
		results, s := store.Present(path, results, cmd.env.err)
		if len(paths) == 1 {
			cmd.experiment = s
		}
		if slices.ContainsFunc(results, runset.IsMeasured) {
			cmd.unmeasured = append(cmd.unmeasured, store.Unmeasured(path, results)...)
		} else if len(results) > 0 {
			cmd.missing = append(cmd.missing, results[0].Missing()...)
		}
		results = namedrows.Renumber(all, results)
		build := buildAt(path)
		for _, r := range results {
			if key := runset.RequestedCommand(r) + "\n" + r.Digest; !seen[key] {
				seen[key] = true
				all = append(all, r)
				sources = append(sources, provenance{path, r.Version, r.Commit(), build})
			}
		}
	}
	if len(all) == 0 {
		return nil, badf("%s: no runs found: want an --out directory or a JSON result file", strings.Join(paths, ", "))
	}
	cmd.noteMixedBuilds(slices.Compact(sources))
	noteMixedSystems(cmd.env, all)
	all = runset.Align(all)
	if len(paths) > 1 {
		store.Sort(all)
	}
	return all, nil
}

// provenance identifies the program that produced the runs at a path. An empty field is unknown.
type provenance struct{ path, version, commit, build string }

// buildAt returns the build ID of a run file, or of the runs in a directory.
func buildAt(path string) string {
	if _, runs, _ := store.SplitRuns(path, nil); runs != nil {
		path = filepath.Join(path, runs[0])
	}
	return store.BuildOf(path)
}

// noteMixedBuilds warns that differences between runs may be caused by the programs that produced them.
func (cmd *reportCommand) noteMixedBuilds(sources []provenance) {
	known := sources[0]
	for _, s := range sources {
		known.commit, known.build = cmp.Or(known.commit, s.commit), cmp.Or(known.build, s.build)
		if s.version != known.version || s.commit != "" && s.commit != known.commit || s.build != "" && s.build != known.build {
			cmd.env.notef("this report mixes builds: %s has runs from a different build", s.path)
			return
		}
	}
}

// noteMixedSystems warns that measurements which count as repetitions were made on different machines.
func noteMixedSystems(env *environment, results []*reports.Result) {
	if systems := runtext.Systems(results); len(systems) > 1 {
		env.note("these measurements are of different systems: " + strings.Join(systems, "; "))
	}
}

// kindOf returns the kind of a file, or nil. The path "-" means standard input, which kindOf peeks at without
// consuming it.
func (cmd *reportCommand) kindOf(path string) *fileKind {
	if path != "-" {
		return kindAt(path)
	}
	in := bufio.NewReaderSize(cmd.env.in, headBytes)
	cmd.env.in = in
	head, _ := in.Peek(headBytes) // Peek returns all of a shorter input.
	return kindOfText(head)
}
