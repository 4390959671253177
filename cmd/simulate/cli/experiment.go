package cli

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/sim/pool/store"
)

// writeExperiment writes the derived files of a sweep to its --out directory, and returns their sorted names.
func writeExperiment(env *environment, dir string, derive func() (map[string]string, error)) ([]string, error) {
	files, err := derive()
	if err == nil {
		err = store.ReplaceAll(dir, env.err, files)
	}
	if err != nil {
		return nil, fmt.Errorf("out: %w", err)
	}
	return slices.Sorted(maps.Keys(files)), nil
}

// listExperiment tells the user where the report, the data and the figures are, given the names of the files that
// were written to dir. It prints to standard error, so that standard output does not depend on --out.
func listExperiment(env *environment, dir string, written []string) {
	if written == nil {
		return
	}
	var charts []string
	for _, name := range written {
		if path.Dir(name) == store.FiguresDir {
			charts = append(charts, path.Base(name))
		}
	}
	dir = input.Printable(dir)
	fmt.Fprintf(env.err, "\nReport   %s\nData     %s %s\n", filepath.Join(dir, store.ReportFile), filepath.Join(dir, store.RunsFile), filepath.Join(dir, store.DataFile))
	measured := slices.Contains(written, store.CalibratedFile)
	if measured {
		fmt.Fprintf(env.err, "         %s %s\nSpec     %s\n", filepath.Join(dir, store.ResultsFile), filepath.Join(dir, store.TableFile), filepath.Join(dir, store.CalibratedFile))
	}
	listFigures(env, filepath.Join(dir, store.FiguresDir), charts)
	if measured {
		return
	}
	// The directory would refuse the runs of other settings.
	rerun := env.program.invocation.With(append([]string{"run", "--spec", filepath.ToSlash(filepath.Join(dir, store.SpecFile))}, protofile.Args(protofile.Loaded()...)...)...)
	printer := prose.Printer{Width: env.terminal.width, Suggest: suggest.Context{Program: env.program.invocation, Rerun: rerun}}
	fmt.Fprint(env.err, printer.RerunLine())
}
