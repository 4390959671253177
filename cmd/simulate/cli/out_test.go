package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/outdir"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// stuckAfter carries out the runs of the first seeds, and never ends those of others. Each of these creates a file
// stuck-SEED in the working directory.
func stuckAfter(last rng.Seed) pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if r.Seed > last {
			if err := os.WriteFile(fmt.Sprint("stuck-", r.Seed), nil, 0o600); err != nil {
				return nil, err
			}
			return slow(ctx, r, o)
		}
		return sim.Run(ctx, r, o)
	}
}

// sixRuns is a comparison that differs in its seeds.
func sixRuns(more ...string) []string {
	args := append([]string{"run", "--protocol", "2pl", "--distribution", "uniform", "--seed", "1..6", "--format", "json"}, small...)
	if slices.Contains(more, "--out") {
		args = append(args, "--charts", "throughput") // Each chart costs more than the runs.
	}
	return append(args, more...)
}

// contents are the files of dir, and of directories in it, by name, apart from the record of what was written there.
func contents(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := allContents(t, dir)
	delete(files, outdir.RecordFile)
	return files
}

// withoutRecord leaves the record of what was written out of a list of paths.
func withoutRecord(paths []string) []string {
	return slices.DeleteFunc(paths, func(path string) bool { return filepath.Base(path) == outdir.RecordFile })
}

func allContents(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		files[strings.TrimPrefix(filepath.ToSlash(path), filepath.ToSlash(dir)+"/")] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// counted is sim.Run, and counts the runs. Those whose beginning is only drawn do not count.
func counted(n *atomic.Int64) pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if o.Timeline == nil {
			n.Add(1)
		}
		return sim.Run(ctx, r, o)
	}
}

// TestKilledTwiceAndResumed: the output and the files are those of a command that nobody
// has killed, and no run was carried out twice.
func TestKilledTwiceAndResumed(t *testing.T) {
	t.Chdir(t.TempDir())
	whole, errs, code := command(sim.Run, "", sixRuns()...)
	if code != 0 {
		t.Fatal(errs)
	}
	if out, errs, code := command(sim.Run, "", sixRuns("--out", "unbroken")...); code != 0 || errs != "" || out != whole {
		t.Errorf("exit %d: %s%s", code, errs, cmp.Diff(whole, out))
	}
	for i, engine := range []string{"stuck2", "stuck4"} {
		want := 2 * (i + 1)
		cmd, _, _ := start(t, engine, ".", sixRuns("--jobs", "2", "--out", "kept")...)
		waitFor(t, "kept/2pl-*", want)
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // it was killed
		// The next command removes the claim of the killed one.
		claim, _ := filepath.Glob("kept/.claim-*")
		if n := len(contents(t, "kept")) - len(claim); n != want+1 { // and the spec
			t.Fatalf("%d files, want %d", n, want+1)
		}
	}
	if out, errs, code := command(panics, "", "report", "kept"); code != exitInconclusive || errs != "simulate: note: 2 runs missing; repeat the simulate run command to resume\n" ||
		!strings.Contains(out, "mean of 4 seeds\nIncomplete: 2 of 6 runs missing") || strings.Contains(out, "all runs kept") {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
	var n atomic.Int64
	out, errs, code := command(counted(&n), "", sixRuns("--jobs", "1", "--out", "kept")...)
	if code != 0 || errs != "simulate: note: resuming kept: 4 of 6 runs stored, 2 remaining\n" || out != whole || n.Load() != 2 {
		t.Errorf("exit %d after %d runs: %s%s", code, n.Load(), errs, cmp.Diff(whole, out))
	}
	if d := cmp.Diff(contents(t, "unbroken"), contents(t, "kept")); d != "" {
		t.Error(d)
	}
	if out, errs, code := command(nil, "", "compare", "unbroken", "kept"); code != 0 || !strings.HasPrefix(out, "6 runs, identical to the baseline\n") {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

// TestPartsMakeTheWhole, also when they are carried out at the same time.
func TestPartsMakeTheWhole(t *testing.T) {
	t.Chdir(t.TempDir())
	whole, _, _ := command(sim.Run, "", sixRuns()...)
	var parts [4]*exec.Cmd
	var out, errs [4]*bytes.Buffer
	for i := range parts {
		parts[i], out[i], errs[i] = start(t, "", ".", sixRuns("--out", "kept", "--part", fmt.Sprintf("%d/4", i+1))...)
	}
	for i, part := range parts {
		// Of six runs, the first two shares have two each.
		if err := part.Wait(); err != nil || strings.Count(out[i].String(), `"digest"`) != 2-i/2 {
			t.Errorf("part %d: %v: %s%s", i+1, err, errs[i], out[i])
		}
	}
	if got, errs, code := command(unlucky, "", sixRuns("--out", "kept")...); code != 0 || errs != "" || got != whole {
		t.Errorf("exit %d: %s%s", code, errs, cmp.Diff(whole, got))
	}
}

// TestKeptRunsThatDoNotCount are made anew, and what a stranger has left stays.
func TestKeptRunsThatDoNotCount(t *testing.T) {
	t.Chdir(t.TempDir())
	whole, errs, code := command(sim.Run, "", sixRuns("--out", "kept")...)
	if code != 0 {
		t.Fatal(errs)
	}
	if err := os.WriteFile("kept/notes.json", []byte("buy milk"), 0o600); err != nil {
		t.Fatal(err)
	}
	want := contents(t, "kept")
	var name string
	for n := range want { // order: any will do
		if strings.HasSuffix(n, store.RunSuffix) {
			name = n
		}
	}
	damaged := "simulate: note: kept/" + name + " is damaged: moving it to kept/previous and repeating the run\n"
	for text, note := range map[string]string{
		strings.Replace(want[name], `"build": "`, `"build": "an older `, 1): "simulate: note: moved 1 run of another build to kept/previous/",
		strings.Replace(want[name], `"throughput": `, `"throughput": 9`, 1): damaged,
	} {
		if err := os.WriteFile(filepath.Join("kept", name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		var n atomic.Int64
		out, errs, code := command(counted(&n), "", sixRuns("--out", "kept")...)
		if code != 0 || !strings.HasPrefix(filepath.ToSlash(errs), note) || !strings.HasSuffix(errs, "resuming kept: 5 of 6 runs stored, 1 remaining\n") || out != whole || n.Load() != 1 {
			t.Errorf("%.40q: exit %d after %d runs: %s%s", text, code, n.Load(), errs, cmp.Diff(whole, out))
		}
		if moved, _ := filepath.Glob("kept/previous/*/" + name); len(moved) != 1 || fileText(t, moved[0]) != text {
			t.Errorf("%.40q: not preserved: %v", text, moved)
		}
		if err := os.RemoveAll("kept/previous"); err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(want, contents(t, "kept")); d != "" {
			t.Errorf("%.40q: %s", text, d)
		}
	}
	path := filepath.Join("kept", name)
	if err := errors.Join(os.Remove(path), os.Mkdir(path, 0o700)); err != nil {
		t.Fatal(err)
	}
	out, errs, code := command(unlucky, "", sixRuns("--out", "kept")...)
	if code != exitBadInput || out != "" || errs != "simulate: out: "+path+" is not a regular file: want a regular file or a new name\n" {
		t.Errorf("exit %d: %s%s", code, out, errs)
	}
}

// TestWhichRunsAreKept: one that has failed is, and fails again; one cut short is not.
func TestWhichRunsAreKept(t *testing.T) {
	t.Chdir(t.TempDir())
	args := []string{"--protocol", "2pl", "--distribution", "uniform", "--out", "kept"}
	command(func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
		return fakeResult(r, reports.VerdictCutShort), sim.ErrInterrupted
	}, "", args...)
	if files, err := filepath.Glob("kept/*" + store.RunSuffix); err != nil || len(files) > 0 {
		t.Errorf("a run that was cut short has left %v, %v", files, err)
	}
	broken := func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
		return fakeResult(r, reports.VerdictInvariant), nil
	}
	for _, e := range []pool.Engine{broken, unlucky} {
		out, errs, code := command(e, "", args...)
		if code != exitFailed || beforeListing(errs) != "" || !strings.Contains(out, "FAILED  2pl: invariant") {
			t.Errorf("exit %d: %s%s", code, out, errs)
		}
	}
}
