package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/outfiles"
	"interleave/internal/base/reportjson"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/summary"
	"interleave/sim/pool/loadsearch"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// reportSearchDir presents the directory of a search as its command does. It presents the runs instead if the search
// is unfinished, if there are several, or if a flag asks for what only runs have. That includes --format json, which
// has always printed the runs of such a directory.
func (cmd *reportCommand) reportSearchDir(c *cobra.Command, dir string, kinds []store.Kind) error {
	o, kind := &cmd.output, kinds[0]
	unfinished := store.CheckFinished(dir, kinds...)
	_, runs, _ := store.SplitRuns(dir, nil)
	forRuns := cmd.asksForRuns(c)
	switch {
	case kind == store.Calibration && runs != nil: // It shares the directory of a sweep, whose runs these are.
	case unfinished != nil && runs == nil:
		return unfinished
	case unfinished != nil:
		cmd.env.notef("%v; these are its runs so far, not its result", unfinished)
		cmd.env.withhold()
	case kind == store.Calibration:
		return cmd.reportSearch(c, filepath.Join(dir, kind.ReportFile()), calibration)
	case len(kinds) > 1 && cmd.asksOnlyForAnswer(c):
		for i := range kinds {
			if i > 0 {
				cmd.env.show("\n")
			}
			if err := cmd.reportSearchDir(c, dir, kinds[i:i+1]); err != nil {
				return err
			}
		}
		return nil
	case len(kinds) > 1, forRuns, kind != store.Sensitivity && o.format == formatTable,
		kind == store.Limits && (o.files.html != "" || o.files.figures != ""):
		var files []string
		for _, k := range kinds {
			files = append(files, filepath.Join(dir, k.ReportFile()))
		}
		cmd.env.note("showing the stored runs; for the result of the search, see " + strings.Join(files, ", "))
	case kind == store.Tuning:
		return cmd.reportSearch(c, filepath.Join(dir, kind.ReportFile()), tuningFile)
	case kind == store.Sensitivity:
		return cmd.reportSearch(c, filepath.Join(dir, kind.ReportFile()), analysisFile)
	default:
		return cmd.reportLimits(dir)
	}
	return cmd.reportRuns([]string{dir})
}

// asksForRuns reports whether a flag asks for what only runs have.
func (cmd *reportCommand) asksForRuns(c *cobra.Command) bool {
	return len(givenFlags(c, append([]string{"charts"}, rankingFlags...)...)) > 0 || !cmd.output.format.isText()
}

func (cmd *reportCommand) asksOnlyForAnswer(c *cobra.Command) bool {
	o := &cmd.output
	return !cmd.asksForRuns(c) && o.format == formatAnswer && o.files.html == "" && o.files.figures == ""
}

// isLimitsFile reports whether a path is the JSON of --until in its directory, which has the runs that confirm the limits.
func isLimitsFile(path string) bool {
	return filepath.Base(path) == store.Limits.ReportFile() && slices.Contains(store.KindsIn(filepath.Dir(path)), store.Limits)
}

// searchReader presents the JSON report of one kind of search.
type searchReader struct {
	kind store.Kind
	// details and figures say whether --details and --figures apply.
	details, figures bool
	read             func(cmd *reportCommand, text []byte) (*searchResult, error)
}

// searchReaders has the reports that need no run files.
var searchReaders = map[*fileKind]searchReader{
	tuningFile: {kind: store.Tuning, figures: true, read: func(cmd *reportCommand, text []byte) (*searchResult, error) {
		r, err := tunereport.Read(text)
		if err != nil {
			return nil, err
		}
		if spec.DefaultsChangedSince(r.Version) {
			cmd.noteFormerDefaults(r.Version)
		}
		return tuningResult(r), nil
	}},
	analysisFile: {kind: store.Sensitivity, details: true, figures: true, read: func(_ *reportCommand, text []byte) (*searchResult, error) {
		r, err := sensreport.Read(text)
		if err != nil {
			return nil, err
		}
		return sensitivityResult(r), nil
	}},
	calibration: {kind: store.Calibration, details: true, read: func(_ *reportCommand, text []byte) (*searchResult, error) {
		r, err := calreport.Read(text)
		if err != nil {
			return nil, err
		}
		return calibrationResult(r), nil
	}},
}

// reportSearch presents a stored report as simulate tune, simulate sensitivity or simulate calibrate does.
func (cmd *reportCommand) reportSearch(c *cobra.Command, path string, kind *fileKind) error {
	o, reader := &cmd.output, searchReaders[kind]
	allowed := "--format or --html"
	refused, formats := append([]string{"charts"}, rankingFlags...), []outputFormat{formatAnswer, formatJSON}
	if reader.figures {
		allowed = "--format, --html or --figures"
	} else {
		refused = append(refused, "figures")
	}
	if reader.details {
		allowed, formats = "--details, "+allowed, append(formats, formatTable)
	} else {
		refused = append(refused, "details")
	}
	for _, flag := range refused {
		if c.Flags().Changed(flag) {
			return badf("%s: does not apply to %s, which is %s: want only %s", flag, path, kind.what, allowed)
		}
	}
	switch {
	case c.Flags().NArg() > 1:
		return badf("%s is %s, and cannot be merged with other results: want simulate report %s", path, kind.what, shell.Portable(path))
	case !slices.Contains(formats, o.format):
		return badf("format: %s does not apply to %s, which is %s: want answer or json", o.format, path, kind.what)
	}
	text, err := readInput(path, cmd.env.in, reportjson.MaxBytes)
	if err != nil {
		return bad(err)
	}
	r, err := reader.read(cmd, text)
	if err != nil {
		return badf("%s: cannot read this result of %s: %w", path, reader.kind.Command(), err)
	}
	if err := o.files.prepare(o.env); err != nil {
		return err
	}
	return r.show(cmd.env, o.format, &o.files)
}

// reportLimits prints the answer that --until has stored in dir.
func (cmd *reportCommand) reportLimits(dir string) error {
	stored, err := readRunDirectory(cmd.env, dir)
	if err != nil {
		return err
	}
	r, err := readLimits(dir, stored)
	if err != nil {
		return badf("%s: cannot read this result of %s: %w: repeat that command, or read %s", dir, store.Limits.Command(), err, limitsTableFile)
	}
	return r.show(cmd.env, cmd.output.format, &cmd.output.files)
}

// readLimits reads the result of --until from its directory, whose runs are stored.
func readLimits(dir string, stored []*reports.Result) (*searchResult, error) {
	read := func(name string) ([]byte, error) { return store.ReadBytes(filepath.Join(dir, name)) }
	text, err := read(store.Limits.RequestFile())
	if err != nil {
		return nil, err
	}
	var request struct{ Options limitOptions }
	if err := reportjson.Read(text, &request, 0, outfiles.RequestVersion); err != nil {
		return nil, fmt.Errorf("%s: %w", store.Limits.RequestFile(), err)
	}
	condition, err := loadsearch.ParseCondition(request.Options.Until)
	if err != nil {
		return nil, fmt.Errorf("%s: until: %w", store.Limits.RequestFile(), err)
	}
	if text, err = read(store.Limits.ReportFile()); err != nil {
		return nil, err
	}
	found, err := loadsearch.ReadOutcome(text, condition, stored)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", store.Limits.ReportFile(), err)
	}
	r := limitsResult(spec.New(), found)
	if found.Limits == nil { // Releases before 0.9 stored their limits only as a table.
		table, err := read(limitsTableFile)
		if err != nil {
			return nil, err
		}
		r.text = func(env *environment, _ bool) string {
			return summary.Limits(found, strings.ReplaceAll(string(table), "\r\n", "\n"), limitsPrinter(env))
		}
	}
	return r, nil
}
