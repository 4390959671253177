package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"interleave/reports"
)

// performMissing is performAll with a directory, if one is asked for, that keeps finished
// runs: those that are there are not carried out again. Runs of another build and damaged
// files are never reused: they move to previousDir, and their runs are repeated.
func (a *app) performMissing(ctx context.Context, jobs []job, o *outputFlags) ([]*reports.Result, error) {
	if o.out == "" || len(jobs) == 0 {
		return a.performAll(ctx, jobs, o.jobs)
	}
	if jobs[0].History != "" || jobs[0].DataDir != "" || jobs[0].Events != "" {
		return nil, badf("out: cannot be used with --history, --trace or --data-dir: stored runs are reused and would not write these files")
	}
	build, err := thisBuild()
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(o.out, 0o777); err != nil {
		return nil, badf("out: %w: want a writable directory", err)
	}
	removeAbandoned(o.out)
	// A search is refused below if the directory has a comparison, which then stays in place.
	if o.asked != nil || !existsIn(o.out, specName) {
		moved, err := a.archiveOtherBuilds(o.out, build)
		if err == nil && !moved && o.asked != nil {
			err = a.archiveUserFiles(o)
		}
		if err != nil {
			return nil, err
		}
	}
	results := make([]*reports.Result, len(jobs))
	var missing []job
	for i, j := range jobs {
		j.Kept, j.Build = filepath.Join(o.out, keptName(&j.Spec)), build
		kept, by, err := readKept(j.Kept)
		var unreadable *fs.PathError
		switch {
		case errors.Is(err, fs.ErrNotExist), err == nil && by != build:
		case errors.As(err, &unreadable):
			return nil, cmp.Or(canWrite("out", j.Kept), badf("out: %w", err))
		case err != nil || kept.Command != j.Spec.Command():
			fmt.Fprintf(a.err, "simulate: note: %s is damaged: moving it to %s and repeating the run\n", j.Kept, filepath.Join(o.out, previousDir))
		default:
			results[i] = kept
			continue
		}
		if err := canWrite("out", j.Kept); err != nil {
			return nil, err
		}
		missing = append(missing, j)
	}
	if len(missing) > 0 {
		if err := o.refuseStrangers(); err != nil {
			return nil, err
		}
		if err := o.plan(); err != nil {
			return nil, err
		}
	}
	if there := len(jobs) - len(missing); there > 0 && len(missing) > 0 && o.asked != nil { // a search takes what it finds
		fmt.Fprintf(a.err, "simulate: note: resuming %s: %d of %s stored, %d remaining\n", o.out, there, plural(len(jobs), "run"), len(missing))
	}
	done, err := a.performAll(ctx, missing, o.jobs)
	for i := range results {
		if results[i] == nil {
			results[i], done = done[0], done[1:]
		}
	}
	return results, err
}

// thisBuild tells this program from every other. The version and the commit alone do not:
// a protocol may have been changed since, and go run records no commit.
var thisBuild = sync.OnceValues(func() (string, error) {
	name, err := executable()
	if err != nil {
		return "", err
	}
	program, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer program.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, program); err != nil {
		return "", err
	}
	return fmt.Sprintf("%s, program %x", version(), sum.Sum(nil)[:8]), nil
})
