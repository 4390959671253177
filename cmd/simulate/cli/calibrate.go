package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
	"interleave/internal/experiment/calibrate"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/testbed"
	"interleave/internal/render/calreport"
	"interleave/reports"
	"interleave/reports/figures"
	"interleave/sim/spec"
)

// calibrateCommand implements simulate calibrate.
type calibrateCommand struct {
	env      *environment
	settings settingsFlags
	options  calibrate.Options
	jobs     int
	out      string
	format   outputFormat
	details  bool
}

// The entries of --out, beside the calibrated specs and the figures.
const (
	calibrationFile = "calibration.json"
	calibrationRuns = "runs"
)

func newCalibrateCommand(env *environment) *cobra.Command {
	cmd := &calibrateCommand{env: env, format: formatAnswer}
	c := &cobra.Command{
		Use:   "calibrate FILE",
		Short: "Fit costs to your measurements, and test the predictions",
		Long: `Read a table with one measurement in each row, whose columns are settings and
metrics. Fit the costs of --fit to the rows of --on, predict the other rows,
and report the errors. Without --fit, only compare. FILE is CSV, as a
spreadsheet or --format csv-wide writes it, or - for standard input.

All settings of simulate run apply where the table has no value. The exit code
is 1 if a run fails a check; a large error is not a failure.`,
		Example: `  simulate calibrate measured.csv --spec config.h
  simulate calibrate measured.csv --spec config.h --fit cpu --on clients=1 \
    --out fitted
  simulate calibrate cluster.csv --fit fsync,network --on 'clients <= 4'`,
		Args: func(_ *cobra.Command, args []string) error {
			switch len(args) {
			case 0:
				return badf("file: missing: want a CSV file of measurements, or - for standard input")
			case 1:
				return nil
			default:
				return badf("argument: %q is not expected: calibrate takes one file of measurements, and settings as flags", args[1])
			}
		},
		RunE: cmd.run,
	}
	cmd.settings.define(c)
	c.Flags().StringArrayVar(&cmd.options.Fit, "fit", nil, "`costs` to fit, comma-separated: cpu (one factor for all CPU costs), or settings such as fsync and network; NAME=per-protocol fits one factor for each protocol")
	c.Flags().StringArrayVar(&cmd.options.On, "on", nil, "fit only on the rows that meet this `condition`, such as clients=1 or 'clients <= 4 and protocol=2pl,occ'; may be repeated")
	c.Flags().StringArrayVar(&cmd.options.Metric, "metric", nil, "`metrics` to fit on, comma-separated (default: throughput; latency in an open loop)")
	c.Flags().StringArrayVar(&cmd.options.Ignore, "ignore", nil, "`columns` to ignore, comma-separated, by heading or number; may be repeated")
	jobsVar(c, &cmd.jobs, "runs")
	choiceVar(c, &cmd.format, "format", []outputFormat{formatAnswer, formatJSON}, "output format: answer (summary) or json")
	c.Flags().BoolVar(&cmd.details, "details", false, "show every metric of every row")
	outputVar(c, &cmd.out, "out", directoryOutput, "write the calibrated spec, the JSON, the figures and the runs to this directory; repeating the command executes only the missing runs")
	return c
}

func (cmd *calibrateCommand) run(c *cobra.Command, args []string) error {
	if cmd.details && cmd.format != formatAnswer {
		return badf("details: cannot be used with --format %s: want only one of them", cmd.format)
	}
	plan, err := cmd.plan(args[0])
	if err != nil {
		return bad(err)
	}
	for _, text := range plan.Notes {
		cmd.env.note(text)
	}
	if cmd.out != "" {
		if err := os.MkdirAll(cmd.out, 0o777); err != nil {
			return badf("out: %w: want a writable directory", err)
		}
		if err := checkWritable("out", filepath.Join(cmd.out, calibrationFile)); err != nil {
			return err
		}
	}
	report, err := cmd.calibrate(c.Context(), plan)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(report.Rows, func(r calreport.Row) bool { return r.Failed }) {
		cmd.env.fail()
	}
	// The files come first, because printing to a closed pipe kills the process.
	written, filesErr := cmd.save(plan, report)
	if cmd.format == formatJSON {
		return cmp.Or(resultsWriteError(report.WriteJSON(cmd.env.out)), filesErr)
	}
	cmd.env.show(report.Text(styler, cmd.env.terminal.width, calreport.Detail(cmd.details)))
	if written != nil {
		describe(cmd.env.err, "%-7s", "Saved", input.Printable(filepath.Clean(cmd.out))+string(filepath.Separator)+": "+strings.Join(written, " "))
	}
	return filesErr
}

func (cmd *calibrateCommand) plan(file string) (*calibrate.Plan, error) {
	if file == "-" && cmd.settings.file == "-" {
		return nil, badf("spec: standard input already has the measurements: want a file")
	}
	text, err := readInput(file, cmd.env.in, calibrate.MaxBytes)
	if err != nil {
		return nil, err
	}
	if err := cmd.checkSettings(); err != nil {
		return nil, err
	}
	source := calibrate.Source{HasFile: cmd.settings.file != "" || cmd.settings.link != ""}
	for _, s := range cmd.settings.given {
		source.Flags.Add(s.name, s.value)
	}
	source.Load = func(flags calibrate.Settings) (*spec.Spec, error) {
		cmd.settings.given = nil
		for _, c := range flags {
			cmd.settings.given = append(cmd.settings.given, setting{c.Setting, calibrate.Argument(c)})
		}
		return cmd.settings.load(cmd.env.in)
	}
	return calibrate.New(file, string(text), source, cmd.options)
}

// checkSettings returns an error of the flags or the spec file, which would otherwise be blamed on the first row.
// A testbed's configuration can be checked only with a row, whose protocol may replace one that is refused.
func (cmd *calibrateCommand) checkSettings() error {
	_, err := cmd.settings.load(cmd.env.in)
	if err != nil && testbed.Detect(cmd.settings.text) != testbed.None {
		return cmd.settings.applyFlags(spec.New())
	}
	return err
}

// calibrate executes the runs of a plan, or reuses those that --out has stored.
func (cmd *calibrateCommand) calibrate(ctx context.Context, plan *calibrate.Plan) (*calreport.Report, error) {
	store := ""
	if cmd.out != "" {
		store = filepath.Join(cmd.out, calibrationRuns)
	}
	e := newSearchExecutor(cmd.env, nil, cmd.jobs, store)
	defer e.status.Stop()
	return plan.Run(func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		return e.runBatch(ctx, stage, jobs)
	})
}

// save writes the files of --out, and returns their names in short.
func (cmd *calibrateCommand) save(plan *calibrate.Plan, report *calreport.Report) (written []string, _ error) {
	if cmd.out == "" {
		return nil, nil
	}
	files, err := figures.Calibration(report)
	if err != nil {
		return nil, fmt.Errorf("out: %w", err)
	}
	for _, f := range files {
		report.Figures = append(report.Figures, f.Name)
	}
	specs, warnings := plan.Specs(report)
	for _, text := range warnings {
		cmd.env.note(text)
	}
	for _, s := range specs {
		files, report.Specs = append(files, figures.File(s)), append(report.Specs, s.Name)
	}
	var text strings.Builder
	if err := report.WriteJSON(&text); err != nil {
		return nil, fmt.Errorf("out: %w", err)
	}
	cmd.removeEarlierFiles(slices.Concat(report.Specs, report.Figures))
	for _, f := range append(files, figures.File{Name: calibrationFile, Text: text.String()}) {
		if err := writeFile("out", filepath.Join(cmd.out, f.Name), f.Text); err != nil {
			return nil, err
		}
	}
	if written = slices.Clone(report.Specs); len(written) > 1 {
		written = []string{"calibrated-PROTOCOL.yaml"}
	}
	return append(written, calibrationFile, "predicted-*.{pdf,svg,csv}"), nil
}

// removeEarlierFiles removes the specs and figures of an earlier calibration in --out that this one does not replace.
// They would pass for its results.
func (cmd *calibrateCommand) removeEarlierFiles(current []string) {
	var earlier struct{ Specs, Figures []string }
	text, err := os.ReadFile(filepath.Join(cmd.out, calibrationFile))
	if err != nil || json.Unmarshal(text, &earlier) != nil {
		return
	}
	for _, name := range slices.Concat(earlier.Specs, earlier.Figures) {
		isSpec, _ := filepath.Match("calibrated*.yaml", name)
		isFigure, _ := filepath.Match("predicted-*", name)
		if (isSpec || isFigure) && !slices.Contains(current, name) {
			_ = os.Remove(filepath.Join(cmd.out, name)) // the user may have removed it
		}
	}
}
