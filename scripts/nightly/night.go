package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"interleave/internal/input"
	"interleave/reports"
	"interleave/sim/programs"
	"interleave/sim/spec"
)

// errWorse is the verdict of a night that found something.
var errWorse = errors.New("regression detected")

// night is one night's work.
type night struct {
	dir, matrix, speed string
	pairs              int
	out                io.Writer
	now                func() time.Time
	program            string // that is there already; "": tonight's is built
}

// tolerance is the share by which a figure may be worse than in a night before.
const tolerance = 0.05

// run carries out the night. It returns errWorse when something is worse.
func (n *night) run(ctx context.Context) error {
	if n.pairs < 1 {
		return fmt.Errorf("pairs: %d is not allowed: want 1 or more", n.pairs)
	}
	k, err := openKeeper(n.dir)
	if err != nil {
		return err
	}
	defer k.close()
	err = n.compare(ctx, k)
	if err != nil && !errors.Is(err, errWorse) {
		// Who reads the report must not take that of the night before for tonight's.
		r := &report{}
		r.say("Verdict", "The nightly job did not complete: "+err.Error())
		return errors.Join(err, k.report(r))
	}
	return err
}

// compare is run in a directory that nobody else uses.
func (n *night) compare(ctx context.Context, k *keeper) error {
	program, results, err := n.perform(ctx, k)
	if err != nil {
		return err
	}
	r := &report{}
	r.failures(results)
	base, last := k.baseline(), k.last()
	tonight := entry{Time: n.now().UTC().Format(time.RFC3339), Commit: results[0].Commit(), Runs: figures(results)}
	if k.lost {
		r.say("Baseline", "The baseline is unknown: "+k.path(historyFile)+" is corrupt or was deleted.")
		r.worse("no baseline", "Gradual regressions cannot be detected without a baseline.")
	} else if base == nil {
		r.say("Baseline", "No earlier results: these become the baseline.")
	} else {
		if err := n.besideBaseline(ctx, k, base, program, results, r, &tonight); err != nil {
			return err
		}
		if last.ID != base.ID {
			beside(k, "the previous night", last, results, r)
		}
		new := commitsBetween(last.Commit, tonight.Commit)
		tonight.Commits = new[:min(mostCommits, len(new))]
	}
	tonight.Verdict, tonight.Findings = r.verdict(), r.findings
	if err := n.keep(k, &tonight, program, results); err != nil {
		return err
	}
	r.close(filepath.Join(n.dir, trendFile), last, tonight.Commit)
	fmt.Fprint(n.out, r.text.String())
	if err := errors.Join(k.report(r), k.draw(), k.tidy()); err != nil {
		return err
	}
	if r.findings != nil {
		return errWorse
	}
	return nil
}

// perform builds tonight's program and carries out the matrix. Runs that an earlier, stopped
// night has finished with the same program are not repeated.
func (n *night) perform(ctx context.Context, k *keeper) (program string, results []*reports.Result, err error) {
	wanted, err := commands(n.matrix)
	if err != nil {
		return "", nil, err
	}
	k.runsDir = fmt.Sprintf("runs-%x", sha256.Sum256([]byte(strings.Join(wanted, "\n"))))[:13]
	if err := os.MkdirAll(k.path("unfinished", k.runsDir), 0o777); err != nil {
		return "", nil, err
	}
	program = k.path("unfinished", programFile)
	build := exec.CommandContext(ctx, "go", "build", "-buildvcs=auto", "-o", program, "./cmd/simulate")
	if n.program != "" {
		build = exec.CommandContext(ctx, "cp", n.program, program)
	}
	if text, err := build.CombinedOutput(); err != nil {
		return "", nil, fmt.Errorf("build: %w: %s", err, bytes.TrimSpace(text))
	}
	path, err := filepath.Abs(program)
	if err != nil {
		return "", nil, err
	}
	var out bytes.Buffer
	c := exec.CommandContext(ctx, path, "run", "--spec", n.matrix, "--out", k.path("unfinished", k.runsDir), "--format", "json")
	c.Stdout, c.Stderr = &out, os.Stderr
	c.ExtraFiles = []*os.File{k.lock}                                 // should this night be killed, the next one waits for its runs to end
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) } // it keeps what it has finished
	err = c.Run()
	var exit *exec.ExitError
	if err != nil && (!errors.As(err, &exit) || exit.ExitCode() != 1) { // 1: a run failed, as its result says, or has none
		return "", nil, fmt.Errorf("%s: %w", n.matrix, err)
	}
	if out.Len() > 0 {
		if results, err = reports.ReadJSON(&out); err != nil {
			return "", nil, err
		}
	}
	return program, results, complete(wanted, results)
}

// commands are those that carry out the runs of a spec file, one by one.
func commands(file string) ([]string, error) {
	text, err := input.ReadFile(file, spec.MaxSpecBytes)
	if err != nil {
		return nil, err
	}
	s := spec.New()
	if err := s.Load(file, text); err != nil {
		return nil, err
	}
	runs, err := s.Expand()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	all := make([]string, len(runs))
	for i := range runs {
		all[i] = runs[i].Command()
	}
	return all, nil
}

// complete returns an error that names the runs without a result. Such a night must not be
// kept: the next one would not miss these runs either.
func complete(wanted []string, results []*reports.Result) error {
	missing := slices.DeleteFunc(slices.Clone(wanted), func(command string) bool {
		return slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Command == command })
	})
	if len(missing) == 0 {
		return nil
	}
	text := fmt.Sprintf("%d of %d runs produced no result:", len(missing), len(wanted))
	const most = 12 // the runs after one that breaks down do not begin
	for _, command := range missing[:min(most, len(missing))] {
		text += "\n  " + command
	}
	if more := len(missing) - most; more > 0 {
		text += fmt.Sprintf("\n  and %d more", more)
	}
	return errors.New(text)
}

// besideBaseline compares with the night that stays the same, in speed, too.
func (n *night) besideBaseline(ctx context.Context, k *keeper, base *entry, program string, results []*reports.Result, r *report, tonight *entry) error {
	changes := beside(k, "the baseline", base, results, r)
	switch {
	case changes == nil:
		r.worse("no baseline", "Gradual regressions cannot be detected without a baseline.")
		return nil
	case !changes.Comparable():
		r.worse("the baseline is from an incompatible version", "Regressions cannot be detected against this baseline.")
		return nil
	}
	const title = "CPU time compared with the baseline"
	old := k.path("nights", base.ID, programFile)
	if same(old, program) {
		r.say(title, "The binaries are identical.")
		tonight.Speed = 1
		return nil
	}
	speed, _, err := programs.Time(ctx, old, program, []string{"--spec", n.speed}, n.pairs, func(int) {})
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		r.say(title, err.Error())
		r.worse("CPU time benchmark failed", "Both builds must be able to run "+n.speed+".")
		return nil
	}
	tonight.Speed = speed.Factor
	r.say(title, speed.String())
	if speed.Slower() {
		r.findings = append(r.findings, title+": SLOWER  "+speed.String())
		if r.suspect == nil {
			r.suspect = &suspicion{since: base, title: nightOf("the baseline", base), settings: "--spec " + n.speed, speed: true}
		}
	}
	return nil
}

// nightOf says which night it is, by its day and commit, too.
func nightOf(which string, e *entry) string {
	return strings.TrimSpace(which + ", " + e.day() + " " + named(e.Commit))
}

// beside compares tonight's results with those of another night. It returns nil when that
// night has none of them, or no results any more.
func beside(k *keeper, which string, e *entry, results []*reports.Result, r *report) *reports.Changes {
	title := comparedWith + nightOf(which, e)
	old, addedBefore, err := k.results(e.ID)
	if err != nil {
		r.say(title, "Cannot read the stored results: "+err.Error())
		return nil
	}
	old = append(old, addedBefore...)
	// Runs are the same when the same command repeats them. What the matrix no longer has is
	// not missing, and what is new in it becomes part of the older night.
	commands := func(results []*reports.Result) map[string]bool {
		all := map[string]bool{}
		for _, r := range results {
			all[r.Command] = true
		}
		return all
	}
	then, now := commands(old), commands(results)
	added := slices.DeleteFunc(slices.Clone(results), func(r *reports.Result) bool { return then[r.Command] })
	switch {
	case len(added) == len(results):
		// Were it taken for a new matrix, a change in how runs are named would end all guarding.
		r.say(title, "The stored results have no runs in common with the current matrix.")
		return nil
	case len(added) > 0:
		r.say(title, fmt.Sprintf("%d of %d runs are new in the matrix: these results become their baseline.", len(added), len(results)))
		old = append(old, added...)
		if err := k.writeResults(e.ID, addedFile, append(addedBefore, added...), results[0].Commit()); err != nil {
			r.say(title, err.Error())
			return nil
		}
	}
	old = slices.DeleteFunc(old, func(r *reports.Result) bool { return !now[r.Command] })
	changes, err := reports.Compare(old, results, tolerance)
	if err != nil {
		r.say(title, err.Error())
		return nil
	}
	r.compared(title, e, changes)
	return changes
}

// keep makes the night one of those that others are compared with.
func (n *night) keep(k *keeper, e *entry, program string, results []*reports.Result) error {
	e.ID = strings.ReplaceAll(strings.TrimSuffix(e.Time, "Z"), ":", "") + "-" + cmp.Or(e.Commit[:min(len(e.Commit), 7)], "unknown")
	if err := os.MkdirAll(k.path("nights", e.ID), 0o777); err != nil {
		return err
	}
	if err := os.Rename(program, k.path("nights", e.ID, programFile)); err != nil {
		return err
	}
	if err := k.writeResults(e.ID, resultsFile, results, e.Commit); err != nil {
		return err
	}
	if err := k.add(*e); err != nil {
		return err
	}
	return k.clearUnfinished(e.ID)
}

// accept makes the last night the baseline.
func (n *night) accept(reason string) error {
	if strings.TrimSpace(reason) == "" {
		return errors.New(`accept: "" is not allowed: want a reason to record in the history`)
	}
	k, err := openKeeper(n.dir)
	if err != nil {
		return err
	}
	defer k.close()
	last := k.last()
	if last == nil {
		return fmt.Errorf("accept: %s has no results: run the nightly job first", n.dir)
	}
	if _, _, err := k.results(last.ID); err != nil {
		return fmt.Errorf("accept: cannot read the latest results: %w", err)
	}
	if err := k.add(entry{Time: n.now().UTC().Format(time.RFC3339), ID: last.ID, Accepted: reason, Commit: last.Commit}); err != nil {
		return err
	}
	fmt.Fprintf(n.out, "New baseline: %s, commit %s.\n", last.Time, last.Commit)
	return errors.Join(k.draw(), k.tidy())
}

// rounded keeps so many parts of a unit: the history is for people, too.
func rounded(x, parts float64) float64 { return math.Round(x*parts) / parts }

// same reports whether two files have the same bytes.
func same(a, b string) bool {
	x, errX := os.ReadFile(a)
	y, errY := os.ReadFile(b)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// figures are those of the history.
func figures(results []*reports.Result) []figure {
	var all []figure
	o := reports.NewOverview(results)
	for i := range o.Scenes {
		for j := range o.Scenes[i].Entries {
			e := &o.Scenes[i].Entries[j]
			all = append(all, figure{o.Scenes[i].Title, e.Name, rounded(e.Throughput.Mean, 10), rounded(e.AbortRatio.Mean, 1e4), math.Round(e.P99NS.Mean)})
		}
	}
	return all
}
