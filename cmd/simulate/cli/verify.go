package cli

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	runresult "interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// maxRepetitions limits the repetitions of a run by verify (--runs). Each repetition may need a directory of its
// own.
const maxRepetitions = 100_000

// verifyCommand implements simulate verify.
type verifyCommand struct {
	env         *environment
	settings    settingsFlags
	repetitions int
	parallel    int
}

func newVerifyCommand(env *environment) *cobra.Command {
	cmd := &verifyCommand{env: env, repetitions: 5, parallel: 2}
	c := &cobra.Command{
		Use:   "verify [DIR | FILE]",
		Short: "Check that runs are deterministic, or reproduce saved results",
		Long: `Check determinism: repeat each run in separate processes and compare events,
written values and metrics. If all are identical, print the combined digests.
Otherwise print the first difference and exit 1. The settings are those of
"simulate run --help", except --history.

With DIR, reproduce the results that simulate run --out saved there: repeat each
run once, regenerate the files and compare them with the stored ones. Exit 1 if
results differ or a file was modified. Files that another version only rendered
differently are listed, but do not fail the check. If intact results of another
release are not reproduced, say that they need that release, and exit 1.

For a DIR of --until, tune, sensitivity or calibrate, also derive the report
again from the repeated runs. If DIR only contains such directories, verify
them all. With a FILE of JSON results, repeat its runs.`,
		Example: `  simulate verify --runs 20 --parallel 8
  simulate verify --protocol 2pl --distribution zipfian --requests 500
  simulate verify results   # after simulate run --out results`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return badf("argument: %q is not expected: verify takes one directory or file, or settings as flags", args[1])
			}
			return nil
		},
		RunE: cmd.run,
	}
	cmd.settings.define(c)
	_ = c.Flags().MarkHidden("history") // verifyRuns rejects it.
	countVar(c, &cmd.repetitions, "runs", 2, maxRepetitions, "number of repetitions of each run; the runs of a directory are repeated once")
	countVar(c, &cmd.parallel, "parallel", 1, maxProcesses, "number of parallel processes")
	return c
}

func (cmd *verifyCommand) run(c *cobra.Command, args []string) error {
	if len(args) == 1 {
		if cmd.settings.file != "" || len(cmd.settings.given) > 0 || c.Flags().Changed("runs") {
			return badf("verify: %s is verified once with its stored settings: want no settings, --spec or --runs with stored results", args[0])
		}
		return verifyPath(c.Context(), &executor{env: cmd.env, parallel: cmd.parallel}, args[0])
	}
	_, runs, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	return cmd.verifyRuns(c.Context(), runs)
}

// verifyRuns repeats each run and compares the repetitions.
func (cmd *verifyCommand) verifyRuns(ctx context.Context, runs []spec.Run) error {
	for i := range runs {
		if h := runs[i].History; h != "" {
			return badf("history: verify does not write %s: remove the setting, or use simulate run", h)
		}
		for n := range cmd.repetitions {
			r := repetition(&runs[i], n)
			if err := r.CheckFiles(); err != nil {
				return bad(err)
			}
		}
	}
	dir := filepath.Join(os.TempDir(), "simulate-verify-"+atomicfile.OwnPart)
	if err := atomicfile.MakeUnfinished(dir, func(path string) error { return os.Mkdir(path, 0o700) }); err != nil {
		return fmt.Errorf("verify: create the trace directory: %w", err)
	}
	defer os.RemoveAll(dir)
	events, values := sha256.New(), sha256.New()
	equal, compared := true, 0
	for i := range runs {
		res, err := cmd.verifyRun(ctx, &runs[i], filepath.Join(dir, strconv.Itoa(i)))
		if err != nil {
			return err
		}
		if res == nil {
			equal = false
			continue
		}
		if sim.HasExactModel(&runs[i]) {
			compared++
		}
		io.WriteString(events, res.Digest)
		io.WriteString(values, res.ValueDigest)
	}
	if !equal {
		cmd.env.fail()
		return nil
	}
	if compared > 0 {
		cmd.env.notef("hashicorp/raft and its model agree on %s", plural(compared, "run"))
	}
	fmt.Fprintf(cmd.env.out, "value digest %x\n", values.Sum(nil))
	fmt.Fprintf(cmd.env.out, "all identical: %s × %d repetitions, digest\n%s\n", plural(len(runs), "run"), cmd.repetitions, hex.EncodeToString(events.Sum(nil)))
	return nil
}

// repetition returns the n-th repetition of r, counted from 0, with a data directory of its own.
func repetition(r *spec.Run, n int) spec.Run {
	again := *r
	if r.DataDir != "" {
		again.DataDir = filepath.Join(r.DataDir, "verify-"+strconv.Itoa(n+1))
	}
	return again
}

// verifyRun repeats one run and returns its result, or nil if two repetitions differ. The
// repetitions are executed in rounds, so that few trace files exist at a time.
func (cmd *verifyCommand) verifyRun(ctx context.Context, r *spec.Run, dir string) (*reports.Result, error) {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return nil, err
	}
	jobs := make([]pool.Job, cmd.repetitions)
	for n := range jobs {
		jobs[n] = pool.NewJob(repetition(r, n))
		jobs[n].Trace = filepath.Join(dir, strconv.Itoa(n))
	}
	jobs[0].Mode = pool.OnBoth
	e := &executor{env: cmd.env, parallel: cmd.parallel, isolate: true}
	var first *reports.Result
	for from := 0; from < len(jobs); from += cmd.parallel {
		round := jobs[from:min(from+cmd.parallel, len(jobs))]
		results, err := e.runJobs(ctx, round)
		if ctx.Err() != nil {
			return nil, errInterrupted
		}
		if err != nil {
			return nil, err
		}
		for n, res := range results {
			if res.Verdict == runresult.VerdictModelDiffers {
				fmt.Fprintln(cmd.env.out, res.Why)
				return nil, nil
			}
			if first == nil {
				first = res
				continue
			}
			difference, err := compareRuns(first, res, jobs[0].Trace, round[n].Trace)
			if err != nil {
				return nil, err
			}
			if difference != "" {
				fmt.Fprintf(cmd.env.out, "%s: repetitions 1 and %d differ\n%s", r.Command(), from+n+1, difference)
				return nil, nil
			}
			if err := os.Remove(round[n].Trace); err != nil {
				return nil, err
			}
		}
	}
	cmd.env.failOnVerdicts(first)
	var line layout.Text
	line.Wrap(layout.Pad(r.Slug(), 28)+" ", fmt.Sprintf("%d repetitions match, verdict %s, digest %.8s", cmd.repetitions, first.Verdict, first.Digest))
	cmd.env.show(line.String())
	return first, nil
}

// compareRuns describes the first difference between two runs, or returns "" if they are equal.
func compareRuns(a, b *reports.Result, traceA, traceB string) (string, error) {
	if a.Digest != b.Digest || a.ValueDigest != b.ValueDigest {
		return firstDifference(traceA, traceB)
	}
	x, errX := json.Marshal(a)
	y, errY := json.Marshal(b)
	if err := errors.Join(errX, errY); err != nil {
		return "", err
	}
	if !bytes.Equal(x, y) {
		return "  the digests match, but metrics differ:\n" + differingMetrics(x, y), nil
	}
	return "", nil
}

// differingMetrics lists the top-level metrics in which two JSON results differ.
func differingMetrics(x, y []byte) string {
	var a, b map[string]json.RawMessage
	if json.Unmarshal(x, &a) != nil || json.Unmarshal(y, &b) != nil {
		return "  the results are not valid JSON\n"
	}
	var out bytes.Buffer
	for _, m := range reports.Metrics() {
		if !bytes.Equal(a[m.Name], b[m.Name]) {
			fmt.Fprintf(&out, "  %s: %s and %s\n", m.Name, a[m.Name], b[m.Name])
		}
	}
	return out.String()
}

// firstDifference returns the first line in which two traces differ.
func firstDifference(nameA, nameB string) (string, error) {
	a, errA := os.Open(nameA)
	b, errB := os.Open(nameB)
	if err := errors.Join(errA, errB); err != nil {
		return "", err
	}
	defer a.Close()
	defer b.Close()
	x, y := bufio.NewScanner(a), bufio.NewScanner(b)
	for line := 1; ; line++ {
		moreX, moreY := x.Scan(), y.Scan()
		if !moreX && !moreY {
			return "  the traces match, but the digests differ\n", errors.Join(x.Err(), y.Err())
		}
		if moreX && moreY && x.Text() == y.Text() {
			continue
		}
		return fmt.Sprintf("  first difference at event %d:\n    expected: %s\n    actual:   %s\n", line, textOrEnd(x, moreX), textOrEnd(y, moreY)), nil
	}
}

func textOrEnd(s *bufio.Scanner, more bool) string {
	if !more {
		return "(end of trace)"
	}
	return s.Text()
}
