package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/outfiles"
	"interleave/experiments/search"
	"interleave/internal/base/input"
	"interleave/reports/render/figures"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// searchPlan is a validated search of any kind. A command makes one from its flags, and verify makes one
// from a stored request.
type searchPlan struct {
	kind    store.Kind
	spec    *spec.Spec // nil for a calibration, whose rows each have their own
	options any        // what the request has beside the settings
	notes   []string
	run     func(search.Executor) (*searchResult, error)
	runPart func(search.Executor, search.Part) error
}

// searchResult is the report of a search, in each of its forms.
type searchResult struct {
	failed       bool
	inconclusive bool // it has not shown that a condition is met
	text         func(env *environment, details bool) string
	json         func(io.Writer) error
	page         func(io.Writer) error          // nil if the search has no HTML report
	charts       func() ([]figures.File, error) // nil likewise
	// extra is optional, and returns further files for the --out directory. It is called before json.
	extra func(note func(string)) ([]figures.File, error)
}

// show writes the files of --html and --figures, and prints the result.
func (r *searchResult) show(env *environment, format outputFormat, files *reportFiles) error {
	if r.failed {
		env.fail()
	} else if r.inconclusive {
		env.withhold()
	}
	defer files.list(env, format)
	filesErr := files.write(env, r.page, r.charts)
	if format != formatJSON {
		env.show(r.text(env, format == formatTable))
	} else if err := env.printJSON(r.json); err != nil {
		return resultsWriteError(err)
	}
	return filesErr
}

// files returns, by name, the files that are derived from a result of the plan.
func (p *searchPlan) files(r *searchResult, note func(string)) (map[string]string, error) {
	var extra []figures.File
	var extraErr error
	if r.extra != nil {
		extra, extraErr = r.extra(note)
	}
	files, err := outfiles.Search(p.kind, p.spec, outfiles.Report{JSON: r.json, Page: r.page, Charts: r.charts})
	for _, f := range extra {
		files[f.Name] = f.Text
	}
	return files, errors.Join(extraErr, err)
}

// save writes the files of a finished search to its --out directory, and returns the names of the derived ones.
func (p *searchPlan) save(env *environment, a *store.Artifact, r *searchResult) ([]string, error) {
	files, err := p.files(r, env.note)
	if err == nil {
		err = a.Finish(files)
	}
	if err != nil {
		return nil, fmt.Errorf("out: %w", err)
	}
	return slices.Sorted(maps.Keys(files)), nil
}

// listSaved tells the user, on standard error, which files were written to dir. It abbreviates those of the figures.
func listSaved(env *environment, dir string, written []string) {
	for i, name := range written {
		if slices.Contains([]string{".pdf", ".svg", ".csv"}, path.Ext(name)) {
			written[i] = name[:strings.IndexAny(name, "/-.")+1] + "*"
		}
	}
	if written = slices.Compact(written); len(written) > 0 {
		fmt.Fprintln(env.err)
		describe(env.err, "%-7s", "Saved", input.Printable(filepath.Clean(dir))+string(filepath.Separator)+": "+strings.Join(written, " "))
	}
}

// searchCommand has the flags and the steps that tune, sensitivity and calibrate share.
type searchCommand struct {
	env      *environment
	settings settingsFlags
	jobs     int
	out      string
	part     partFlag
	format   outputFormat
	details  bool
	files    reportFiles
}

// define adds the flags that every search has, other than its settings.
func (cmd *searchCommand) define(c *cobra.Command) {
	cmd.format = formatAnswer
	jobsVar(c, &cmd.jobs, "runs")
	choiceVar(c, &cmd.format, "format", []outputFormat{formatAnswer, formatJSON}, "output `format`: answer (summary) or json")
	outputVar(c, &cmd.out, "out", directoryOutput, "save the runs, the report and its figures in this `directory`, for simulate verify; repeating the command executes only the missing runs")
	cmd.part.define(c, "search")
}

// resolveFlags resolves --part auto and --details, and rejects conflicting flags. It must precede loading the settings.
func (cmd *searchCommand) resolveFlags() error {
	if err := cmd.part.check(cmd.env, cmd.out); err != nil {
		return err
	}
	switch {
	case cmd.part.isSet() && (cmd.files.html != "" || cmd.files.figures != ""):
		return badf("html, figures: cannot be used with --part, which has no report: want them in the final command without --part")
	case cmd.details && cmd.format != formatAnswer:
		return badf("details: cannot be used with --format %s: want only one of them", cmd.format)
	case cmd.details:
		cmd.format = formatTable
	}
	if cmd.out != "" {
		cmd.settings.recordFiles()
	}
	return nil
}

// execute executes the runs of a plan, or reuses those that --out has stored, and presents the result.
func (cmd *searchCommand) execute(ctx context.Context, p *searchPlan) error {
	for _, text := range p.notes {
		cmd.env.note(text)
	}
	if err := cmd.files.prepare(cmd.env); err != nil {
		return err
	}
	stored, err := p.storeIn(cmd.env, cmd.out, &cmd.settings)
	if err != nil {
		return err
	}
	defer cmd.env.claim.Release()
	e := newSearchExecutor(cmd.env, stored, cmd.jobs)
	defer e.status.Stop()
	if cmd.part.isSet() {
		return cmd.executePart(p, e.batches(ctx), e.status.Stop)
	}
	result, err := p.run(e.batches(ctx))
	if e.status.Stop(); err != nil {
		return err
	}
	var written []string
	var saveErr error
	if cmd.out != "" { // The files come first, because printing to a closed pipe kills the process.
		written, saveErr = p.save(cmd.env, stored.Artifact, result)
		cmd.env.claim.Release()
	}
	err = result.show(cmd.env, cmd.format, &cmd.files)
	if cmd.format.isText() {
		listSaved(cmd.env, cmd.out, written)
	}
	return cmp.Or(err, saveErr)
}

// storeIn returns the store of the plan's runs in the directory out, which stores nothing if out is "".
func (p *searchPlan) storeIn(env *environment, out string, settings *settingsFlags) (store.Sweep, error) {
	if out == "" {
		return store.Sweep{}, nil
	}
	request, err := newSearchRequest(settings, p.options)
	if err != nil {
		return store.Sweep{}, err
	}
	if err := os.MkdirAll(out, 0o777); err != nil {
		return store.Sweep{}, badf("out: %w: want a writable directory", err)
	}
	artifact := &store.Artifact{Kind: p.kind, Dir: out, Request: request, Log: env.err}
	return store.Sweep{Dir: filepath.Join(out, p.kind.RunsDir), Spec: p.spec, Artifact: artifact, Claim: &env.claim, Log: env.err}, nil
}
