package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/sim/spec"
)

// experiment is a directory that simulate run --out has finished.
type experiment struct {
	dir    string
	files  map[string]string // those of its checksums, and these
	spec   *spec.Spec
	jobs   []pool.Job        // its runs, to be carried out again
	names  []string          // of their files
	kept   []*reports.Result // what these hold
	builds []string          // of the program that has made them
	// otherSource is set unless this program's source is known to have made them.
	otherSource bool
}

// difference is why an experiment is not what it was, in lines. It is no error of the
// command's.
type difference string

// Error implements error.
func (d difference) Error() string { return string(d) }

func differsf(format string, args ...any) error { return difference(fmt.Sprintf(format, args...)) }

// verifyExperiment carries out all runs of a finished experiment again, makes its files
// again, and compares both with what is there.
func (a *app) verifyExperiment(ctx context.Context, dir string, parallel int) error {
	e, err := readExperiment(dir)
	if err == nil {
		err = a.repeat(ctx, e, parallel)
	}
	var d difference
	if errors.As(err, &d) {
		a.show(styler.Bad("DIFFERENT") + "  " + strings.TrimSpace(string(d)) + "\n")
		a.code = exitFailed
		return nil
	}
	return err
}

func (a *app) repeat(ctx context.Context, e *experiment, parallel int) error {
	build, err := thisBuild()
	if err != nil {
		return err
	}
	for _, b := range e.builds {
		if b != build {
			fmt.Fprintf(a.err, "simulate: note: stored by another build (%s); this is %s\n", input.Printable(b), build)
			e.otherSource = e.otherSource || !sameSource(b, build)
		}
	}
	results, err := a.workerPool(parallel).Run(ctx, e.jobs)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		if ctx.Err() != nil {
			return exit.Interrupted("interrupted")
		}
		return err
	}
	e.otherSource = e.otherSource || e.kept[0].Version != results[0].Version
	if err := a.compareResults(e, results); err != nil {
		return err
	}
	drawn, err := a.drawForPage(ctx, results)
	if err != nil {
		return err
	}
	files, err := experimentFiles(e.spec, e.kept, drawn)
	if err != nil {
		return err
	}
	changed, err := e.compareFiles(files)
	if err != nil {
		return err
	}
	fmt.Fprintf(a.out, "%s reproduced: identical events and metrics\n", plural(len(results), "run"))
	if changed == nil {
		fmt.Fprintf(a.out, "%s regenerated: identical contents\n", plural(len(files), "file"))
		return nil
	}
	fmt.Fprintln(a.out, "results unchanged; all stored files match their checksums")
	describe(a.out, "%s", "only the rendering differs in this build: ", strings.Join(changed, ", "))
	return nil
}

// compareResults returns the first difference between the stored runs and their repetitions.
func (a *app) compareResults(e *experiment, results []*reports.Result) error {
	var differences []error
	older, valuesUnknown := false, 0
	for i, r := range results {
		older = keepRedefined(r, e.kept[i]) || older
		if err := e.compareRun(i, r); err != nil {
			differences = append(differences, err)
		}
		if e.kept[i].ValueDigest == "" {
			valuesUnknown++
		}
	}
	if older {
		fmt.Fprintln(a.err, "simulate: note: starvation, confidence intervals and notes were not compared: version 0.3 redefined them")
	}
	if valuesUnknown > 0 {
		fmt.Fprintf(a.err, "simulate: note: written values were not compared for %s: older results have no value digest\n", plural(valuesUnknown, "run"))
	}
	if differences != nil && e.otherSource {
		return differsf("%s\nresults changed in %d of %s (stored by %s, repeated by %s);\nall stored files match their checksums",
			strings.TrimSpace(differences[0].Error()), len(differences), plural(len(results), "run"), input.Printable(e.kept[0].Version), results[0].Version)
	}
	return cmp.Or(differences...)
}

// compareRun compares the run i with what it is when it is made again.
func (e *experiment) compareRun(i int, again *reports.Result) error {
	there, name := *e.kept[i], e.names[i]
	there.Version = again.Version // is the program's, and says nothing of the run
	if e.otherSource {
		adoptWording(&there, again)
	}
	there.ValueDigest = cmp.Or(there.ValueDigest, again.ValueDigest)
	if there.Digest == again.Digest && there.ValueDigest != again.ValueDigest {
		return differsf("%s: events match, but written values differ (value digest)\n  stored: %s\n  now:    %s\n  reproduce: %s", name, input.Printable(there.ValueDigest), again.ValueDigest, input.Printable(again.Command))
	}
	x, errX := json.Marshal(&there)
	y, errY := json.Marshal(again)
	if err := errors.Join(errX, errY); err != nil || bytes.Equal(x, y) {
		return err
	}
	if there.Digest == again.Digest {
		return differsf("%s: events match, but metrics differ (stored and now):\n%s", name, differingFigures(x, y))
	}
	return differsf("%s: events differ (digest)\n  stored: %s\n  now:    %s\n  reproduce: %s", name, input.Printable(there.Digest), again.Digest, input.Printable(again.Command))
}

// unreadableRun reports a damaged run file as a difference, and any other read error as bad input.
func unreadableRun(name string, err error) error {
	if errors.Is(err, store.ErrDamaged) {
		return differsf("%s was changed after it was written", input.Printable(name))
	}
	return bad(err)
}

// readExperiment reads a directory, whose files must be as they were written.
func readExperiment(dir string) (*experiment, error) {
	files, err := readChecksummed(dir)
	if err != nil {
		return nil, err
	}
	e := &experiment{dir: dir, files: files, spec: spec.New()}
	if err := e.spec.Load(filepath.Join(dir, store.SpecFile), []byte(e.files[store.SpecFile])); err != nil {
		return nil, bad(err)
	}
	runs, err := e.spec.Expand()
	if err != nil {
		return nil, bad(err)
	}
	names, strangers, err := store.LocateRuns(dir, runs)
	if err != nil {
		return nil, err
	} else if len(strangers) > 0 {
		for i, name := range strangers {
			if err := store.Refusal(filepath.Join(dir, name)); err != nil {
				return nil, differsf("%s cannot be repeated: %v", input.Printable(name), err)
			}
			// A run that another version named differently is matched only if it can be read.
			if slices.Contains(names, "") {
				if _, _, err := store.ReadRun(filepath.Join(dir, name)); err != nil {
					return nil, unreadableRun(name, err)
				}
			}
			strangers[i] = input.Printable(name)
		}
		return nil, differsf("found %s not in %s:\n  %s", plural(len(strangers), "run"), store.SpecFile, strings.Join(strangers, "\n  "))
	}
	for i, r := range runs {
		name := cmp.Or(names[i], store.FileName(&r))
		kept, build, err := store.ReadRun(filepath.Join(dir, name))
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil, differsf("%s is missing\n  reproduce: %s", name, input.Printable(r.Command()))
		case err != nil:
			return nil, unreadableRun(name, err)
		}
		e.jobs, e.names, e.kept = append(e.jobs, pool.NewJob(r)), append(e.names, name), append(e.kept, kept)
		if !slices.Contains(e.builds, build) {
			e.builds = append(e.builds, build)
		}
	}
	return e, nil
}
