package cli

import (
	"bufio"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/shell"
	"interleave/internal/experiment/tune"
	"interleave/internal/render/tunereport"
	"interleave/reports/figures"
	"interleave/reports/page"
)

// writeTuningFiles writes the files of --html and --figures, if requested.
func writeTuningFiles(r *tunereport.Report, v *view) error {
	if v.html != "" {
		var text strings.Builder
		err := page.WriteTuning(&text, r)
		if err == nil {
			err = atomicfile.Write(v.html, atomicfile.OwnPart, text.String())
		}
		if err != nil {
			return fmt.Errorf("html: %w", err)
		}
	}
	if v.figures == "" {
		return nil
	}
	files, err := figures.Tuning(r)
	if err != nil {
		return fmt.Errorf("figures: %w", err)
	}
	return saveFigures(v.figures, files)
}

// isTuning reports whether a file, or - for standard input, is the JSON of simulate tune.
func (a *app) isTuning(path string) bool {
	if path != "-" {
		return kindAt(path) == tuningFile
	}
	in := bufio.NewReaderSize(a.in, headBytes)
	a.in = in
	head, _ := in.Peek(headBytes) // a shorter input is returned whole
	return kindOfText(head) == tuningFile
}

// reportTuning shows a stored result as simulate tune showed it.
func (a *app) reportTuning(c *cobra.Command, path string, v *view) error {
	for _, flag := range []string{"metric", "require", "charts", "details"} {
		if c.Flags().Changed(flag) {
			return badf("%s: does not apply to %s, which is %s: want only --format, --html or --figures", flag, path, tuningFile.what)
		}
	}
	switch {
	case c.Flags().NArg() > 1:
		return badf("%s is %s, and cannot be merged with other results: want simulate report %s", path, tuningFile.what, shell.Quote(path))
	case v.format != "answer" && v.format != "json":
		return badf("format: %s does not apply to %s, which is %s: want answer or json", v.format, path, tuningFile.what)
	}
	text, err := readInput(path, a.in, tune.MaxReportBytes)
	if err != nil {
		return bad(err)
	}
	r, err := tune.ReadReport(text)
	if err != nil {
		return badf("%s: cannot read this result of simulate tune: %w", path, err)
	}
	if err := v.check(); err != nil {
		return err
	}
	return a.showTuning(r, v)
}
