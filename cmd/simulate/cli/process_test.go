package cli

// Tests of the command as a process: workers, signals, and sudden ends.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"interleave/internal/testutil/platform"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// start runs the command in a process of its own with the engine named name.
func start(t *testing.T, name, dir string, args ...string) (*exec.Cmd, *bytes.Buffer, *bytes.Buffer) {
	t.Helper()
	cmd, out, errs := prepare(t, name, dir, args...)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return cmd, out, errs
}

// prepare is start before the process begins.
func prepare(t *testing.T, name, dir string, args ...string) (*exec.Cmd, *bytes.Buffer, *bytes.Buffer) {
	t.Helper()
	exe, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	cmd := exec.Command(exe)
	cmd.Args = append([]string{"simulate"}, args...)
	// With the race detector a process sleeps for a second before it ends: longer than
	// an interrupted comparison waits for its workers.
	cmd.Env = append(os.Environ(), engineVariable+"="+name, "GORACE=atexit_sleep_ms=0")
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &out, &errs
	return cmd, &out, &errs
}

func TestWorkerCrashIsReported(t *testing.T) {
	cmd, _, errs := start(t, "panic", t.TempDir(), "--protocol", "2pl,occ", "--distribution", "uniform")
	err := cmd.Wait()
	if cmd.ProcessState.ExitCode() != exitFailed || !strings.Contains(errs.String(), "the engine broke") ||
		!strings.Contains(errs.String(), " --distribution uniform: internal error: ") {
		t.Errorf("%v: %s", err, errs)
	}
}

// TestBrokenRunsAreMissed: the answer does not speak for a run that is not there, and the
// exit code is never that of bad input.
func TestBrokenRunsAreMissed(t *testing.T) {
	third := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if r.Seed == 3 {
			panic("the engine broke")
		}
		return sim.Run(ctx, r, o)
	}
	args := append([]string{"run", "--protocol", "2pl", "--distribution", "uniform", "--jobs", "1"}, small...)
	out, errs, code := command(third, "", append(args, "--seed", "1..4")...)
	if code != exitFailed || !strings.HasPrefix(out, "INCOMPLETE  2 of 4 runs finished: ") || strings.Contains(out, "all runs") ||
		!strings.HasPrefix(errs, "simulate: simulate run --protocol 2pl ") || !strings.Contains(errs, " --seed 3: internal error: the engine broke\n") {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
	if out, errs, code := command(third, "", append(args, "--seed", "3")...); code != exitFailed || out != "" {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
	// What is only drawn breaks down outside the run.
	if out, errs, code := command(third, "", append(args, "--seed", "3", "--follow", "1")...); code != exitFailed || out != "" {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
}

// TestWorkersTakeRunAfterRun: starting a process takes about as long as a short run.
func TestWorkersTakeRunAfterRun(t *testing.T) {
	for args, atMost := range map[string]int{"": 2, "--wall": 8} {
		cmd, out, errs := prepare(t, "drift", t.TempDir(), strings.Fields("--protocol 2pl,occ --distribution uniform --clients 1,2,3,4 --format json --jobs 2 "+args)...)
		if err := cmd.Run(); err != nil {
			t.Fatalf("%v: %s", err, errs)
		}
		var file struct {
			Runs []struct{ Digest string } // names the process
		}
		if err := json.Unmarshal(out.Bytes(), &file); err != nil {
			t.Fatal(err)
		}
		processes := map[string]bool{}
		for _, r := range file.Runs {
			processes[r.Digest] = true
		}
		if len(file.Runs) != 8 || len(processes) > atMost || atMost == 8 && len(processes) < 8 {
			t.Errorf("%s: %d runs in %d processes, want 8 in %d", args, len(file.Runs), len(processes), atMost)
		}
	}
}

func TestWorkerErrorIsTheRunsOwn(t *testing.T) {
	cmd, _, errs := start(t, "unlucky", t.TempDir(), "--protocol", "2pl,occ", "--distribution", "uniform", "--jobs", "2")
	err := cmd.Wait()
	if cmd.ProcessState.ExitCode() != exitFailed || !strings.HasPrefix(errs.String(), "simulate: no luck (simulate run --protocol ") ||
		strings.Count(errs.String(), "simulate run") != 1 {
		t.Errorf("%v: %s", err, errs)
	}
}

// TestSignalSentTwice: timeout sends its signal to the command and to its process group.
// The runs that have finished are printed all the same.
func TestSignalSentTwice(t *testing.T) {
	dir := t.TempDir()
	cmd, out, errs := prepare(t, "stuck2", dir, sixRuns("--jobs", "2", "--out", "kept", "--format", "csv")...)
	platform.Interruptible(cmd)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	// A worker gets its next run only after the command has received its result.
	waitFor(t, filepath.Join(dir, "stuck-*"), 2)
	for range 2 {
		if err := platform.Interrupt(cmd.Process, syscall.SIGTERM); err != nil && !errors.Is(err, os.ErrProcessDone) {
			t.Fatal(err)
		}
		time.Sleep(10 * time.Millisecond) // two signals of a kind at once are one
	}
	err := cmd.Wait()
	if cmd.ProcessState.ExitCode() != exitInterrupt || !strings.HasSuffix(errs.String(), "\nsimulate: interrupted after 2 of 6 runs\n") || strings.Count(out.String(), ",ok,run,all,throughput,") != 2 {
		t.Errorf("%v: %s%s", err, errs, out)
	}
}

// TestInterruptWhileWaitingForInput: a command that waits for the rest of its input
// ends with the first signal.
func TestInterruptWhileWaitingForInput(t *testing.T) {
	const morePipesHold = 1 << 18 // when so much is written, somebody has read
	for command, line := range map[string]string{
		"check -":           `{"abort":1}`,
		"run --spec -":      "# a comment",
		"schedule --file -": "# a comment",
		"compare - new":     "",
	} {
		cmd, _, errs := prepare(t, "", t.TempDir(), strings.Fields(command)...)
		platform.Interruptible(cmd)
		stdin, err := cmd.StdinPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		text := `{"history":1,"level":"none"}` + "\n"
		if command != "check -" {
			text = ""
		}
		if _, err := io.WriteString(stdin, text+strings.Repeat(line+"\n", morePipesHold/(len(line)+1))); err != nil {
			t.Errorf("%s: %v", command, err)
		}
		if err := platform.Interrupt(cmd.Process, syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		late := time.AfterFunc(hangGuard, func() { _ = cmd.Process.Kill() })
		err = cmd.Wait()
		late.Stop()
		if cmd.ProcessState.ExitCode() != exitInterrupt || errs.String() != "simulate: interrupted\n" {
			t.Errorf("%s: %v: %s", command, err, errs)
		}
	}
}

// TestWorkersEndWithTheirParent, be it killed, and leave nothing half written.
func TestWorkersEndWithTheirParent(t *testing.T) {
	for _, engine := range []string{"slow", "deaf"} {
		dir := t.TempDir()
		cmd, _, _ := start(t, engine, dir, "--protocol", "2pl,occ", "--distribution", "uniform", "--history", "h", "--jobs", "2")
		waitForFiles(t, dir, 2)
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // it was killed
		waitUntil(t, "the "+engine+" workers have removed their files", func() bool {
			files, err := os.ReadDir(dir)
			return err == nil && len(files) == 0
		})
	}
}

// TestWorkersOfAReplacedProgram are what their parent is, not what stands in its place.
func TestWorkersOfAReplacedProgram(t *testing.T) {
	cmd, _, errs := prepare(t, "", t.TempDir(), append([]string{"--spec", "-", "--jobs", "2", "--protocol", "2pl"}, small...)...)
	if runtime.GOOS != "linux" {
		t.Skip("only Linux can start a program whose file has been removed")
	}
	program, err := os.ReadFile(cmd.Path)
	if err != nil {
		t.Fatal(err)
	}
	cmd.Path = filepath.Join(cmd.Dir, "simulate")
	if err := os.WriteFile(cmd.Path, program, 0o700); err != nil {
		t.Fatal(err)
	}
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(cmd.Start(), os.Remove(cmd.Path), stdin.Close()); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("%v: %s", err, errs)
	}
}

// TestKilledWorkerLeavesNothing: what it was writing, its parent removes.
func TestKilledWorkerLeavesNothing(t *testing.T) {
	dir := t.TempDir()
	cmd, _, errs := start(t, "killed", dir, "--protocol", "2pl,occ", "--distribution", "uniform", "--history", "h", "--jobs", "2")
	err := cmd.Wait()
	left, dirErr := os.ReadDir(dir)
	if cmd.ProcessState.ExitCode() != exitFailed || !strings.Contains(errs.String(), "worker process crashed") || dirErr != nil || len(left) > 0 {
		t.Errorf("%v: left behind: %v %v\n%s", err, left, dirErr, errs)
	}
}

// TestFullDisk writes as much as a limit on the size of files allows: each file is whole
// or not there, and the command says which one failed.
func TestFullDisk(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no limit on the size of a process's files")
	}
	shell, err := exec.LookPath("sh")
	if err != nil {
		t.Skip("a shell sets the limit: ", err)
	}
	for args, failed := range map[string]string{
		"schedule r1(x)w2(x)w1(x) --svg out":                                                    "svg: write out/",
		"schedule r1(x)w2(x)w1(x) --timeline out/t.svg":                                         "timeline: write out/t.svg: ",
		"run --protocol 2pl --distribution uniform --history out/h " + strings.Join(small, " "): "write out/h: ",
	} {
		cmd, _, errs := prepare(t, "", t.TempDir())
		bin := filepath.Join(cmd.Dir, "bin")
		out := filepath.Join(cmd.Dir, "out")
		if err := errors.Join(os.Mkdir(bin, 0o700), os.Mkdir(out, 0o700), os.Symlink(cmd.Path, filepath.Join(bin, "simulate"))); err != nil {
			t.Fatal(err)
		}
		cmd.Path = shell
		cmd.Args = append([]string{"sh", "-c", `ulimit -f 1; PATH=bin exec simulate "$@"`, "sh"}, strings.Fields(args)...)
		err := cmd.Run()
		if cmd.ProcessState.ExitCode() != exitFailed || !strings.Contains(errs.String(), failed) || !strings.Contains(errs.String(), "file too large") {
			t.Errorf("%s: %v: %s", args, err, errs)
		}
		left, err := os.ReadDir(out)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range left {
			text, err := os.ReadFile(filepath.Join(out, f.Name()))
			if err != nil || !strings.HasSuffix(string(text), "}\n") && !strings.HasSuffix(string(text), "</svg>\n") {
				t.Errorf("%s: %s is not whole (%v):\n%s", args, f.Name(), err, text)
			}
		}
	}
}

// TestWorkerOutlivesTwoSignals sends a worker what one Ctrl-C does.
func TestWorkerOutlivesTwoSignals(t *testing.T) {
	r, err := spec.DefaultRun("2pl")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	input, err := json.Marshal(pool.Job{Spec: r, History: filepath.Join(dir, "h")})
	if err != nil {
		t.Fatal(err)
	}
	exe, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	cmd := exec.Command(exe)
	cmd.Args = []string{"simulate", pool.WorkerCommand}
	cmd.Env = append(os.Environ(), engineVariable+"=slow")
	cmd.Stdout = &out
	platform.Interruptible(cmd)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := stdin.Write(input); err != nil { // the end of its input would be one more signal
		t.Fatal(err)
	}
	waitForFiles(t, dir, 1)
	for range 2 {
		// The second may come after the end.
		_ = platform.Interrupt(cmd.Process, os.Interrupt)
	}
	if err := cmd.Wait(); err != nil || !strings.Contains(out.String(), `"verdict":"cut-short"`) {
		t.Errorf("%v: %s", err, out.String())
	}
}

func TestCompareRecognizesExecutables(t *testing.T) {
	program := platform.StandIn(t, "simulate")
	args := append([]string{"compare", "--pairs", "1", program, program, "--", "--protocol", "2pl", "--distribution", "uniform"}, small...)
	if out, errs, code := command(nil, "", args...); code != exitOK || !strings.Contains(out, "1 run, identical") {
		t.Errorf("exit %d: %s%s", code, errs, out)
	}
}

// waitForFiles returns when n runs have begun to write.
func waitForFiles(t *testing.T, dir string, n int) {
	t.Helper()
	waitFor(t, filepath.Join(dir, ".h-*.simulate-part"), n)
}

// waitFor returns when there are n files of a pattern.
func waitFor(t *testing.T, pattern string, n int) {
	t.Helper()
	waitUntil(t, "enough files match "+pattern, func() bool {
		files, err := filepath.Glob(pattern)
		return err == nil && len(files) >= n
	})
}

func waitUntil(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for began := time.Now(); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > hangGuard {
			t.Fatal("gave up waiting until " + what)
		}
	}
}
