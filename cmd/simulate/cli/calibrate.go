package cli

import (
	"cmp"
	"io"

	"github.com/spf13/cobra"

	"interleave/experiments/calibrate"
	"interleave/experiments/search"
	"interleave/reports/analysis/calreport"
	"interleave/reports/render/caltext"
	"interleave/reports/render/caption"
	"interleave/reports/render/figures"
	"interleave/reports/render/page"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// calibrateCommand implements simulate calibrate.
type calibrateCommand struct {
	searchCommand
	options calibrate.Options
}

// calibrationOptions is what a calibration is asked beside its settings.
type calibrationOptions struct {
	calibrate.Options
	Measurements string `json:"measurements"` // the text of the table
	file         string // its name, for errors; a stored request has none
}

func newCalibrateCommand(env *environment) *cobra.Command {
	cmd := &calibrateCommand{searchCommand: searchCommand{env: env}}
	c := &cobra.Command{
		Use:   "calibrate FILE",
		Short: "Fit costs to your measurements, and test the predictions",
		Long: `Read a table of measurements, whose columns are settings and metrics or
protocols. Fit the costs of --fit to the rows of --on, predict the other rows,
and report the errors. Without --fit, only compare. FILE is CSV, as a
spreadsheet or --format csv-wide writes it, or - for standard input. --out
also writes the calibrated spec.

All settings of simulate run apply where the table has no value. The exit code
is 1 if a run fails a check; a large error is not a failure.`,
		Example: `  simulate calibrate measured.csv --spec config.h
  simulate calibrate measured.csv --spec config.h --fit cpu --on clients=1 \
    --out fitted
  simulate calibrate cluster.csv --fit fsync,network --on "clients <= 4"`,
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
	c.Flags().StringArrayVar(&cmd.options.On, "on", nil, "fit only on the rows that meet this `condition`, such as clients=1 or \"clients <= 4 and protocol=2pl,occ\"; may be repeated")
	c.Flags().StringArrayVar(&cmd.options.Metric, "metric", nil, "`metrics` to fit on, comma-separated (default: throughput; latency in an open loop)")
	markMetricFlags(c, "metric")
	c.Flags().StringArrayVar(&cmd.options.Ignore, "ignore", nil, "`columns` to ignore, comma-separated, by heading or number; HEADING=VALUE ignores the rows with that value; may be repeated")
	c.Flags().StringArrayVar(&cmd.options.Column, "column", nil, "`HEADING=NAME` reads a column, given by heading or number, as that setting, metric or protocol, such as \"lat=p99 (ms)\"; may be repeated")
	cmd.define(c)
	outputVar(c, &cmd.files.html, "html", htmlOutput, "write a self-contained HTML report to this `file`")
	c.Flags().BoolVar(&cmd.details, "details", false, "show every metric of every row")
	return c
}

func (cmd *calibrateCommand) run(c *cobra.Command, args []string) error {
	if err := cmd.resolveFlags(); err != nil {
		return err
	}
	if args[0] == "-" && cmd.settings.file == "-" {
		return badf("spec: standard input already has the measurements: want a file")
	}
	text, err := readInput(args[0], cmd.env.in, calibrate.MaxBytes)
	if err != nil {
		return bad(err)
	}
	plan, err := planCalibration(cmd.env, &cmd.settings, &calibrationOptions{cmd.options, string(text), args[0]})
	if err != nil {
		return err
	}
	return cmd.execute(c.Context(), plan)
}

func planCalibration(env *environment, settings *settingsFlags, options *calibrationOptions) (*searchPlan, error) {
	if err := checkCalibrationSettings(env, settings); err != nil {
		return nil, bad(err)
	}
	source := calibrate.Source{HasFile: settings.file != "" || settings.link != ""}
	for _, s := range settings.given {
		source.Flags.Add(s.name, s.value)
	}
	if testbed.Detect(settings.text) != testbed.None {
		var err error
		if source.Testbed, err = testbed.Open(settings.file, settings.text); err != nil {
			return nil, bad(err)
		}
	}
	source.Load = func(flags calibrate.Settings) (*spec.Spec, error) {
		ofRow := *settings
		ofRow.given = nil
		if source.Testbed != nil {
			ofRow.file = ""
		}
		for _, c := range flags {
			ofRow.given = append(ofRow.given, setting{c.Setting, calibrate.Argument(c)})
		}
		return ofRow.load(env.in)
	}
	plan, err := calibrate.New(cmp.Or(options.file, "measurements"), options.Measurements, source, options.Options)
	if err != nil {
		return nil, bad(err)
	}
	run := func(execute search.Executor) (*searchResult, error) {
		report, err := plan.Run(execute)
		if err != nil {
			return nil, err
		}
		result := calibrationResult(report)
		result.extra = func(note func(string)) ([]figures.File, error) { return calibrationFiles(plan, report, note) }
		return result, nil
	}
	return &searchPlan{kind: store.Calibration, options: options, notes: plan.Notes, run: run, runPart: plan.RunPart}, nil
}

// checkCalibrationSettings returns an error of the flags or the spec file, which would otherwise be blamed on the
// first row. A testbed's configuration can be checked only with a row, whose protocol may replace one that is refused.
func checkCalibrationSettings(env *environment, settings *settingsFlags) error {
	_, err := settings.load(env.in)
	if err != nil && testbed.Detect(settings.text) != testbed.None {
		return settings.applyFlags(spec.New())
	}
	return err
}

func calibrationResult(r *calreport.Report) *searchResult {
	return &searchResult{
		failed: r.Failed(),
		text: func(env *environment, details bool) string {
			return caltext.Text(r, styler, env.terminal.width, caltext.Detail(details))
		},
		json: r.WriteJSON,
		page: func(w io.Writer) error { return page.WriteCalibration(w, r) },
	}
}

// calibrationFiles returns the figures and the calibrated specs, and enters their names in the report.
func calibrationFiles(plan *calibrate.Plan, r *calreport.Report, note func(string)) ([]figures.File, error) {
	files, err := figures.Calibration(r)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		if !caption.IsFile(f.Name) {
			r.Figures = append(r.Figures, f.Name)
		}
	}
	specs, warnings := plan.Specs(r)
	for _, text := range warnings {
		note(text)
	}
	for _, s := range specs {
		files, r.Specs = append(files, figures.File(s)), append(r.Specs, s.Name)
	}
	return files, nil
}
