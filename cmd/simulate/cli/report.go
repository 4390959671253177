package cli

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/reports/charts"
	"interleave/sim/spec"
)

// view is how results are shown.
type view struct {
	format  string
	details bool
	html    string // the file of the page; "": none
	figures string // the directory of files for papers
	charts  chartsFlag
	metricFlags
}

var formats = []string{"answer", "table", "json", "csv", "csv-wide", "bench"}

func (v *view) add(c *cobra.Command) {
	v.format = "answer"
	v.metricFlags.add(c)
	choiceVar(c, &v.format, "format", formats, "output format: answer (summary), table (all metrics), json, csv (one row per metric), csv-wide (one row per run) or bench (Go benchmark format, for benchstat)")
	c.Flags().BoolVar(&v.details, "details", false, "show all metrics (same as --format table)")
	textVar(c.Flags(), &v.html, "html", "a file", "write a self-contained HTML report to this file")
	textVar(c.Flags(), &v.figures, "figures", "a directory", "write each chart to this directory as PDF and SVG, with its data as CSV")
	c.Flags().Var(&v.charts, "charts", "with --figures, write only these charts (comma-separated): "+strings.Join(charts.Kinds(), ", "))
	_ = c.RegisterFlagCompletionFunc("charts", cobra.FixedCompletions(charts.Kinds(), cobra.ShellCompDirectiveNoFileComp))
}

// settle makes one thing of details and the format, and refuses what does not go together.
func (v *view) settle() error {
	switch {
	case v.charts != nil && v.figures == "":
		return badf("charts: no output directory: want --figures DIR")
	case !v.details:
	case v.format == "answer" || v.format == "table":
		v.format = "table"
	default:
		return badf("details: cannot be used with --format %s: want --format answer or table", v.format)
	}
	return nil
}

// check refuses, before any work, what could not be written after it.
func (v *view) check() error {
	if v.html != "" {
		if err := atomicfile.CheckWritable("html", v.html); err != nil {
			return err
		}
	}
	if v.figures == "" {
		return nil
	}
	if err := os.MkdirAll(v.figures, 0o777); err != nil {
		return badf("figures: %w: want a writable directory", err)
	}
	return atomicfile.CheckWritable("figures", filepath.Join(v.figures, "throughput.svg"))
}

// writeHTML writes the HTML report, if requested.
func (v *view) writeHTML(results []*reports.Result, drawn pagePictures, s *spec.Spec) error {
	if v.html == "" {
		return nil
	}
	var text strings.Builder
	if err := writePage(&text, results, drawn, s, v.rank.by); err != nil {
		return fmt.Errorf("html: %w", err)
	}
	if err := atomicfile.Write(v.html, atomicfile.OwnPart, text.String()); err != nil {
		return fmt.Errorf("html: %w", err)
	}
	return nil
}

func (a *app) reportCommand() *cobra.Command {
	v := view{}
	c := &cobra.Command{
		Use:   "report PATH...",
		Short: "Print or plot stored results",
		Long: `Print or plot stored results without running a simulation.

PATH is a directory written by simulate run --out, a file written by simulate
run --format json, or - for standard input. Several paths are merged into one
comparison; duplicate runs count once.

PATH can also be one file written by simulate tune --format json.`,
		Example: `  simulate run --theta 0..1.2:0.1 --seed 1..5 --out sweep
  simulate report sweep --metric p99 --require 'abort_ratio < 50%'
  simulate report sweep --html sweep.html
  simulate report sweep --figures figures --charts throughput,aborts`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return badf("report: missing PATH: want an --out directory or a JSON result file")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := v.settle(); err != nil {
				return err
			}
			if at := slices.IndexFunc(args, a.isTuning); at >= 0 {
				return a.reportTuning(c, args[at], &v)
			}
			return a.reportKept(args, &v)
		},
	}
	v.add(c)
	v.forFiles()
	return c
}

func (a *app) reportKept(paths []string, v *view) error {
	var all []*reports.Result
	seen := map[string]bool{}
	var sources []source
	for _, path := range paths {
		results, err := a.results(path)
		if err != nil {
			return err
		}
		build := buildAt(path)
		for _, r := range results {
			if key := r.Command + "\n" + r.Digest; !seen[key] {
				seen[key] = true
				all = append(all, r)
				sources = append(sources, source{path, cmp.Or(r.Version, "0.1.0"), r.Commit(), build})
			}
		}
	}
	if len(all) == 0 {
		return badf("%s: no runs found: want an --out directory or a JSON result file", strings.Join(paths, ", "))
	}
	a.noteMixedBuilds(slices.Compact(sources))
	if len(paths) > 1 {
		store.Sort(all)
	}
	if err := v.resolve(all); err != nil {
		return err
	}
	if err := v.check(); err != nil {
		return err
	}
	a.noteUnusedMetric(v)
	labelled, err := labelScripts(all)
	if err != nil {
		return err
	}
	if n := store.Missing(paths, all); n > 0 {
		fmt.Fprintf(a.err, "simulate: note: %s missing; repeat the simulate run command to resume\n", plural(n, "run"))
		for _, r := range slices.Concat(all, labelled) {
			r.MissOthers(n)
		}
	}
	var experiment *spec.Spec
	if len(paths) == 1 {
		experiment = store.SpecIn(paths[0])
	}
	if err := v.writeHTML(labelled, pagePictures{}, experiment); err != nil {
		return err
	}
	if err := a.writeFigures(v, all); err != nil {
		return err
	}
	if v.format == "answer" || v.format == "table" {
		all = labelled
	}
	for _, r := range all {
		if r.Verdict.Failed() {
			a.code = exitFailed
		}
	}
	if err := a.showExperiment(experiment, v, all); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	a.checkThresholds(v, labelled)
	return nil
}

// source is what a path records about the program that made its runs; "" is unknown.
type source struct{ path, version, commit, build string }

// buildAt returns the build of a run file or of a directory's runs.
func buildAt(path string) string {
	if _, runs, _ := store.SplitRuns(path, nil); runs != nil {
		path = filepath.Join(path, runs[0])
	}
	return store.BuildOf(path)
}

// noteMixedBuilds warns that differences between runs may come from the programs that made them.
func (a *app) noteMixedBuilds(sources []source) {
	known := sources[0]
	for _, s := range sources {
		known.commit, known.build = cmp.Or(known.commit, s.commit), cmp.Or(known.build, s.build)
		if s.version != known.version || s.commit != "" && s.commit != known.commit || s.build != "" && s.build != known.build {
			fmt.Fprintf(a.err, "simulate: note: this report mixes builds: %s has runs from a different build\n", s.path)
			return
		}
	}
}

// commitFor returns the commit that all results were stored with, or else this program's.
func commitFor(results []*reports.Result) string {
	if len(results) == 0 || slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Commit() != results[0].Commit() }) {
		return commit()
	}
	return cmp.Or(results[0].Commit(), commit())
}
