package cli

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/experiment/htmlreport"
	"interleave/internal/experiment/measure"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/reports/figures"
)

// The files of a measurement, beside its report and its figures.
const (
	measuredResults = "results.json"
	measuredTable   = "measured.csv"
	measuredSpec    = "calibrated.yaml"
)

// measurementDir is the --out directory of simulate measure. Without a path, its methods do nothing.
type measurementDir struct {
	env     *environment
	path    string
	figures []string // those that were written
}

func (d *measurementDir) file(name string) string { return filepath.Join(d.path, name) }

// prepare claims the directory. It replaces no file, because a measurement cannot be reproduced.
func (d *measurementDir) prepare() error {
	if d.path == "" {
		return nil
	}
	if err := os.MkdirAll(d.path, 0o777); err != nil {
		return badf("out: %w: want a writable directory", err)
	}
	if err := d.env.claim.Acquire(d.path, atomicfile.OwnPart, "measurement"); err != nil {
		return err
	}
	for _, name := range []string{measuredResults, measuredTable, measuredSpec, store.ReportFile, store.FiguresDir} {
		if _, err := os.Lstat(d.file(name)); err == nil {
			return badf("out: %s already has %s: want a new directory for each measurement", d.path, name)
		}
	}
	return checkWritable("out", d.file(measuredResults))
}

// saveData writes the results so far.
func (d *measurementDir) saveData(study *measure.Study) error {
	if d.path == "" {
		return nil
	}
	var results strings.Builder
	if err := reports.WriteJSON(&results, study.Results, commit()); err != nil {
		return err
	}
	return cmp.Or(
		writeFile("out", d.file(measuredResults), results.String()),
		writeFile("out", d.file(measuredTable), study.Table()),
		writeFile("out", d.file(measuredSpec), study.Spec.YAML()),
	)
}

// saveReport writes the HTML report and the figures, with the ranking and the layout of like.
func (d *measurementDir) saveReport(study *measure.Study, like *output) error {
	if d.path == "" {
		return nil
	}
	o := *like
	o.files = reportFiles{html: d.file(store.ReportFile)}
	kinds := study.Spec.Figures()
	if len(kinds) > 0 {
		o.files.figures = d.file(store.FiguresDir)
	}
	charts := func() ([]figures.File, error) {
		return figures.RankedFiles(study.Results, o.ranking(study.Spec), kinds...)
	}
	err := cmp.Or(o.files.prepare(), o.writeHTML(study.Spec, study.Results, htmlreport.Pictures{}), o.files.writeFigures(charts))
	d.figures = o.files.written
	return err
}

// list names the files on standard error.
func (d *measurementDir) list() {
	if d.path == "" {
		return
	}
	shown := func(name string) string { return input.Printable(d.file(name)) }
	fmt.Fprintf(d.env.err, "\nReport   %s\nData     %s %s\nSpec     %s\n", shown(store.ReportFile), shown(measuredResults), shown(measuredTable), shown(measuredSpec))
	listFigures(d.env, shown(store.FiguresDir), d.figures)
}
