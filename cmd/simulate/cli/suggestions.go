package cli

import (
	"maps"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"interleave/experiments/formerdefaults"
	"interleave/experiments/sensitivity"
	"interleave/internal/base/layout"
	"interleave/internal/base/protofile"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/suggest"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// outputFlags are the flags of run that say what to do with its results. They mean something else, or nothing, to
// another command.
var outputFlags = append([]string{"out", "part", "html", "figures", "charts", "format", "details", "require", "why", "svg", "trace", "wall", "jobs"}, layoutNames...)

// suggestions tells the renderers what the reader can add to this command line. runs are those of s.
func (cmd *runCommand) suggestions(c *cobra.Command, s *spec.Spec, runs []spec.Run) (context suggest.Context) {
	if !cmd.output.format.isText() {
		return context
	}
	if cmd.followMode().checkFlags(c) != nil || historyFileOf(runs) != "" || s.HasAutoSeeds() {
		context.Refused = []string{"follow"}
	}
	if !c.Flags().Changed("fault") {
		context.Overridden = []string{"fault"}
	}
	if cmd.output.format != formatTable || !sensitivity.Accepts(s, runs, cmd.output.metrics.rank.String()) {
		return context
	}
	// A long command is abbreviated, to fit on one line.
	const room = 40
	line := splitCommandLine(c, cmd.env.args).as("sensitivity").without(outputFlags...)
	if context.Sensitivity = cmd.env.program.invocation.With(line.args()...); layout.Width(context.Sensitivity) > room {
		context.Sensitivity = suggest.SameSettings
	}
	return context
}

// suggestions gives the renderers the commands that take the place of flags, because report runs nothing.
func (cmd *reportCommand) suggestions(paths []string, results []*reports.Result) suggest.Context {
	context := suggest.Context{Command: suggest.Report, CommandOf: formerdefaults.PinnedCommand}
	if arguments := storedSweep(paths, results); arguments != "" {
		context.Rerun = cmd.env.program.invocation.Command("simulate run " + arguments)
	}
	if store.Exists(paths[0], store.SpecFile) && len(paths) == 1 {
		context.Overridden = spec.RunSettings()
	}
	return context
}

// storedSweep returns the arguments of simulate run that repeat stored results. If those are not of one sweep, it
// returns the arguments of the first run. It returns "" for measurements of a real system.
func storedSweep(paths []string, results []*reports.Result) string {
	first := runset.Arguments(formerdefaults.PinnedCommand(results[0]))
	if results[0].Peak != nil {
		first = runset.Arguments(runset.RequestedCommand(results[0]))
	}
	var files []string // the flags that load the protocols which this command has not
	for _, r := range results {
		if f := r.ProtocolFile; f != nil && protofile.Named(r.Protocol()) == nil && !slices.Contains(files, "./"+f.Name) {
			files = append(files, "--"+protofile.Flag, "./"+f.Name)
		}
	}
	switch {
	case slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Measured != nil }):
		return ""
	case len(paths) > 1, kindAt(paths[0]) == searchDir:
		return first
	case store.SpecIn(paths[0]) != nil, files != nil && store.Exists(paths[0], store.SpecFile):
		return shell.Join(append([]string{"--spec", filepath.ToSlash(filepath.Join(paths[0], store.SpecFile))}, files...)...)
	}
	s, runs := sweepOf(results)
	if s == nil {
		return first
	}
	bySeed := map[uint64]*reports.Result{}
	for _, r := range results {
		bySeed[uint64(r.Settings().Seed)] = r
	}
	// order: Seeds sorts them
	return runset.Arguments(s.CommandFor(runs, runset.Seeds(slices.Collect(maps.Values(bySeed)), ",")))
}

// sweepOf returns the runs of the first seed of results, and a spec that lists the values of the settings that vary. It
// returns nil if this build cannot repeat them.
func sweepOf(results []*reports.Result) (s *spec.Spec, runs []spec.Run) {
	for _, r := range results {
		if r.Settings().Seed == results[0].Settings().Seed {
			run, err := spec.StoredRun(r.Spec, r.Version)
			if err != nil {
				return nil, nil
			}
			if r.Peak != nil {
				run = spec.AtPeak(&run, r.Peak)
			}
			runs = append(runs, run)
		}
	}
	s = spec.New()
	set := runset.New(results)
	for _, name := range spec.RunSettings() {
		if settingtable.Named(name).Defaultable && !set.Varies(name) {
			continue // any difference is between the protocols' own defaults, and a list would sweep it
		}
		var values []string
		for i := range runs {
			if v := runs[i].Get(name); v != "" && runs[i].Uses(name) && !slices.Contains(values, v) {
				values = append(values, v)
			}
		}
		for i := 0; len(values) > 1 && i < len(values); i++ {
			if s.Add(name, values[i]) != nil {
				return nil, nil
			}
		}
	}
	return s, runs
}
