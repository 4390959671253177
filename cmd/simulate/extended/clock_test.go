//go:build slow || long

package extended_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/course/grading"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/busytime"
)

// clockVariable names the directory through which a test advances the clocks of its commands.
const clockVariable = "INTERLEAVE_TEST_CLOCK"

// The command's clock limits a submission, and the worker's limits a call. A command that grades nothing has only the second limit,
// which then counts the command's clock.
const commandClock, workerClock = "command", "worker"

// libraryFactor stretches the limits that the libraries enforce, so that a call may take 5000s.
const libraryFactor = 1000

// stopClock makes the time limits of this process stand still until its test calls advance. Every worker is this binary too, so no
// outcome depends on the speed of the machine.
func stopClock() {
	transport.MaxSilence = time.Hour // between the processes of a real cluster
	busytime.ChildFactor = libraryFactor
	busytime.Tick = func(interval time.Duration) <-chan time.Time {
		ticks, name := make(chan time.Time), commandClock
		if slices.Contains(os.Args, "--"+grading.WorkerFlag) {
			name = workerClock
		}
		if dir := os.Getenv(clockVariable); dir != "" {
			go sendTicks(ticks, interval, filepath.Join(dir, name))
		}
		return ticks
	}
}

// sendTicks waits until a file has a duration, sends the ticks of that duration, and then creates a second file.
func sendTicks(ticks chan<- time.Time, interval time.Duration, file string) {
	var left time.Duration
	for left == 0 {
		time.Sleep(50 * time.Millisecond)
		text, _ := os.ReadFile(file)
		left, _ = time.ParseDuration(string(text))
	}
	for ; left > 0; left -= interval {
		ticks <- time.Time{}
		time.Sleep(20 * time.Millisecond) // Each tick then samples the processes at another moment.
	}
	_ = os.WriteFile(file+".done", nil, 0o600) // The test waits for it.
}

// running is a command whose clocks the test can advance.
type running struct {
	*exec.Cmd
	t      *testing.T
	clocks string        // the directory of clockVariable
	ended  chan struct{} // is closed when the command has exited
	output strings.Builder
}

// start starts a command, which is killed at the end of the test. Its output goes to the result, unless it has a destination.
func (p program) start(c *exec.Cmd) *running {
	p.t.Helper()
	r := &running{Cmd: c, t: p.t, clocks: p.t.TempDir(), ended: make(chan struct{})}
	c.Env = append(c.Env, clockVariable+"="+r.clocks)
	if c.Stdout = &r.output; c.Stderr == nil {
		c.Stderr = c.Stdout
	}
	if err := c.Start(); err != nil {
		p.t.Fatal(err)
	}
	go func() {
		defer close(r.ended)
		_ = c.Wait() // See ProcessState.
	}()
	p.t.Cleanup(func() { _, _ = c.Process.Kill(), <-r.ended })
	return r
}

func (r *running) hasEnded() bool {
	select {
	case <-r.ended:
		return true
	default:
		return false
	}
}

// await waits for a condition, which must hold before the command ends.
func (r *running) await(what string, holds func() bool) {
	r.t.Helper()
	eventually(r.t, what, func() bool {
		hasEnded := r.hasEnded()
		isDone := holds()
		if hasEnded && !isDone {
			r.t.Fatalf("the command has ended before %s:\n%s", what, &r.output)
		}
		return isDone
	})
}

// advance returns when a clock has advanced, or when the command has ended. Each clock can advance only once.
func (r *running) advance(clock string, d time.Duration) {
	r.t.Helper()
	program{r.t, r.clocks, ""}.write(clock, d.String())
	eventually(r.t, "the clock", func() bool { return r.hasEnded() || exists(r.clocks, clock+".done") })
}

// wantEnd waits for the command. It fails unless the exit code is code and the output has the wanted phrases.
func (r *running) wantEnd(code int, want ...string) {
	r.t.Helper()
	<-r.ended
	program{t: r.t}.check(r.Cmd, code, r.output.String(), want)
}

// pythonHang returns one line of Python that does not return, and that makes the library's clock run without delay. In each second
// of that clock, the process uses the given seconds of CPU time.
func pythonHang(cpuSeconds int) string {
	return fmt.Sprintf("import itertools, time; pause, time.sleep = time.sleep, lambda _: None; "+
		"time.process_time = itertools.count(0, %d).__next__; pause(1e6)", cpuSeconds)
}

func exists(path ...string) bool {
	_, err := os.Stat(filepath.Join(path...))
	return err == nil
}

// eventually polls for a condition. Its deadline only guards against a hang.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(10 * time.Minute); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("still waiting for %s", what)
		}
	}
}
