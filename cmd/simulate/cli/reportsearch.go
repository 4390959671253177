package cli

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/analysis/sensreport"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/experiment/store"
	"interleave/internal/experiment/tune"
	"interleave/sim"
)

// reportSearchDir presents the directory of a search as its command does. It presents the runs instead if the search
// is unfinished, if there are several, or if a flag asks for what only runs have. That includes --format json, which
// has always printed the runs of such a directory.
func (cmd *reportCommand) reportSearchDir(c *cobra.Command, dir string, kinds []store.Kind) error {
	o, kind := &cmd.output, kinds[0]
	unfinished := store.CheckFinished(dir, kinds...)
	_, runs, _ := store.SplitRuns(dir, nil)
	forRuns := len(givenFlags(c, append([]string{"charts"}, rankingFlags...)...)) > 0 || !o.format.isText()
	switch {
	case kind == store.Calibration && runs != nil: // It shares the directory of a sweep, whose runs these are.
	case unfinished != nil && runs == nil:
		return unfinished
	case unfinished != nil:
		cmd.env.notef("%v; these are its runs so far, not its result", unfinished)
	case kind == store.Calibration:
		return cmd.reportCalibration(c, dir)
	case len(kinds) > 1 && !forRuns && o.format == formatAnswer && o.files.html == "" && o.files.figures == "":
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
		return cmd.reportReplayed(dir, kind)
	}
	return cmd.reportRuns([]string{dir})
}

// reportCalibration presents the directory of simulate calibrate, whose runs are in a subdirectory.
func (cmd *reportCommand) reportCalibration(c *cobra.Command, dir string) error {
	if flags := givenFlags(c, append([]string{"charts", "figures"}, rankingFlags...)...); len(flags) > 0 {
		return badf("%s: does not apply to %s, which has a calibration: want only --details, --html or --format json", flags[0], dir)
	}
	if cmd.output.format.isDataOnly() {
		return badf("format: %s does not apply to %s, which has a calibration: want answer or json", cmd.output.format, dir)
	}
	if err := cmd.output.files.prepare(); err != nil {
		return err
	}
	return cmd.reportReplayed(dir, store.Calibration)
}

// reportReplayed presents a search whose JSON lacks some of what its text shows, by deriving it from the stored runs.
func (cmd *reportCommand) reportReplayed(dir string, kind store.Kind) error {
	r, err := replayStored(dir, kind)
	if err != nil {
		return badf("%s: cannot derive the result from the stored runs: %w: repeat the %s command, or read %s", dir, err, kind.Command(), kind.ReportFile())
	}
	// The derived JSON would name this release, although another may have made the results.
	r.json = func(w io.Writer) error {
		text, err := store.ReadBytes(filepath.Join(dir, kind.ReportFile()))
		if err == nil {
			_, err = io.WriteString(w, input.PrintableLines(strings.ReplaceAll(string(text), "\r\n", "\n")))
		}
		return err
	}
	return r.show(cmd.env, cmd.output.format, &cmd.output.files)
}

// reportSearch presents a stored result as simulate tune or simulate sensitivity does.
func (cmd *reportCommand) reportSearch(c *cobra.Command, path string, kind *fileKind) error {
	o, allowed := &cmd.output, "--format, --html or --figures"
	refused, formats := append([]string{"charts"}, rankingFlags...), []outputFormat{formatAnswer, formatJSON}
	if kind == tuningFile {
		refused = append(refused, "details")
	} else {
		allowed, formats = "--details, "+allowed, append(formats, formatTable)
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
	text, err := readInput(path, cmd.env.in, tune.MaxReportBytes)
	if err != nil {
		return bad(err)
	}
	if kind == analysisFile {
		r, err := sensreport.Read(text)
		if err != nil {
			return badf("%s: cannot read this result of simulate sensitivity: %w", path, err)
		}
		if err := o.files.prepare(); err != nil {
			return err
		}
		return sensitivityResult(r).show(cmd.env, o.format, &o.files)
	}
	r, err := tune.ReadReport(text)
	if err != nil {
		return badf("%s: cannot read this result of simulate tune: %w", path, err)
	}
	if err := o.files.prepare(); err != nil {
		return err
	}
	if r.Version != sim.Version {
		cmd.noteFormerDefaults(r.Version)
	}
	return tuningResult(r).show(cmd.env, o.format, &o.files)
}
