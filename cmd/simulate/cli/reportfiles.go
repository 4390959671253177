package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/reports/charts"
	"interleave/reports/figures"
)

// chartsFlag is the kinds of chart that --figures writes; nil means all. The flag may be repeated.
type chartsFlag []string

func (f *chartsFlag) String() string { return strings.Join(*f, ",") }

func (f *chartsFlag) Set(s string) error {
	for name := range strings.SplitSeq(input.Unquote(s), ",") {
		kind := input.Choice(strings.TrimSpace(name), charts.Kinds())
		if !slices.Contains(charts.Kinds(), kind) {
			return errNotWanted
		}
		*f = append(*f, kind)
	}
	return nil
}

// Type implements pflag.Value.
func (f *chartsFlag) Type() string { return "names" }

func (f *chartsFlag) wanted() string { return "one or more of " + strings.Join(charts.Kinds(), ", ") }

// writeFigures writes the files of --figures, if requested.
func (a *app) writeFigures(v *view, results []*reports.Result) error {
	if v.figures == "" {
		return nil
	}
	a.warnOfGlyphs(results, v.charts...)
	files, err := figures.RankedFiles(results, v.rank.by, v.charts...)
	if err != nil {
		return fmt.Errorf("figures: %w", err)
	}
	for _, kind := range v.charts {
		if !slices.ContainsFunc(files, func(f figures.File) bool { return strings.HasPrefix(f.Name, kind) }) {
			fmt.Fprintf(a.err, "simulate: note: no %s chart written: these runs have no data for it\n", kind)
		}
	}
	return saveFigures(v.figures, files)
}

func saveFigures(dir string, files []figures.File) error {
	for _, f := range files {
		if err := atomicfile.Write(filepath.Join(dir, f.Name), atomicfile.OwnPart, f.Text); err != nil {
			return fmt.Errorf("figures: %w", err)
		}
	}
	return nil
}
