package verify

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

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports"
	runresult "interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// Determinism executes each run so many times, each in a process of its own, and compares the repetitions.
func (v *Verifier) Determinism(ctx context.Context, runs []spec.Run, repetitions int) error {
	for i := range runs {
		if h := runs[i].History; h != "" {
			return exit.Badf("history: verify does not write %s: remove the setting, or use simulate run", h)
		}
		for n := range repetitions {
			r := repetition(&runs[i], n)
			if err := spec.CheckOutputFiles(&r); err != nil {
				return exit.Bad(err)
			}
		}
	}
	dir := filepath.Join(os.TempDir(), "simulate-verify-"+atomicfile.OwnPart)
	if err := atomicfile.MakeUnfinished(dir, func(path string) error { return os.Mkdir(path, 0o700) }); err != nil {
		return fmt.Errorf("verify: create the trace directory: %w", err)
	}
	defer atomicfile.RemoveAll(dir)
	events, values := sha256.New(), sha256.New()
	equal, compared := true, 0
	for i := range runs {
		res, err := v.repeat(ctx, &runs[i], repetitions, filepath.Join(dir, strconv.Itoa(i)))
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
		v.Fail()
		return nil
	}
	if compared > 0 {
		v.notef("hashicorp/raft and its model agree on %s", units.Plural(compared, "run"))
	}
	fmt.Fprintf(v.Out, "value digest %x\n", values.Sum(nil))
	fmt.Fprintf(v.Out, "all identical: %s × %d repetitions, digest\n%s\n", units.Plural(len(runs), "run"), repetitions, hex.EncodeToString(events.Sum(nil)))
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

// repeat repeats one run and returns its result, or nil if two repetitions differ. The
// repetitions are executed in rounds, so that few trace files exist at a time.
func (v *Verifier) repeat(ctx context.Context, r *spec.Run, repetitions int, dir string) (*reports.Result, error) {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return nil, err
	}
	jobs := make([]pool.Job, repetitions)
	for n := range jobs {
		jobs[n] = pool.NewJob(repetition(r, n))
		jobs[n].Trace = filepath.Join(dir, strconv.Itoa(n))
	}
	jobs[0].Mode = pool.OnBoth
	var first *reports.Result
	for from := 0; from < len(jobs); from += v.Parallel {
		round := jobs[from:min(from+v.Parallel, len(jobs))]
		results, err := v.ExecuteIsolated(ctx, round)
		if ctx.Err() != nil {
			return nil, errInterrupted
		}
		if err != nil {
			return nil, err
		}
		for n, res := range results {
			if res.Verdict == runresult.VerdictModelDiffers {
				fmt.Fprintln(v.Out, res.Why)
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
				fmt.Fprintf(v.Out, "%s: repetitions 1 and %d differ\n%s", v.Program.Command(r.Command()), from+n+1, difference)
				return nil, nil
			}
			if err := atomicfile.Remove(round[n].Trace); err != nil {
				return nil, err
			}
		}
	}
	if first.Verdict.Failed() {
		v.Fail()
	}
	var line layout.Text
	line.Wrap(layout.Pad(spec.Slug(r), 28)+" ", fmt.Sprintf("%d repetitions match, verdict %s, digest %.8s", repetitions, first.Verdict, first.Digest))
	v.Show(line.String())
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
	for _, m := range runresult.Fields() {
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
