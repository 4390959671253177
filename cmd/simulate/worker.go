package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"interleave/reports"
)

// workerName is the subcommand of a worker process.
const workerName = "worker"

// report is a line that a worker writes: how far it is, or its result.
type report struct {
	Done   int64           `json:"done,omitempty"`
	Total  int64           `json:"total,omitempty"`
	Result *reports.Result `json:"result,omitempty"`
}

// workerCommand reads jobs from standard input, carries out one after another, and writes
// reports. It ends when its input does: that is how its parent stops it, and what the end
// of its parent brings about, however sudden. It also ends after an error, and after a run
// that was cut short.
func (a *app) workerCommand() *cobra.Command {
	return &cobra.Command{
		Use: workerName, Hidden: true, Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			// A report that nobody reads any more must not end the process: it has
			// files to remove.
			signal.Ignore(syscall.SIGPIPE)
			a.patience.Store(int64(workerGrace))
			jobs := make(chan job)
			var badInput error // once jobs is closed
			go func() {
				defer a.interrupt()
				defer close(jobs)
				badInput = readJobs(a.in, jobs)
			}()
			enc := json.NewEncoder(a.out)
			for j := range jobs {
				if err := a.report(c.Context(), j, enc); err != nil || c.Context().Err() != nil {
					return err
				}
			}
			return badInput
		},
	}
}

// readJobs hands on the jobs that are in r until that ends.
func readJobs(r io.Reader, jobs chan<- job) error {
	for in := json.NewDecoder(r); ; {
		var j job
		if err := in.Decode(&j); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return badf("worker: job: %w", err)
		}
		jobs <- j
	}
}

// report carries out a job and writes reports of it, the last one with its result.
func (a *app) report(ctx context.Context, j job, to *json.Encoder) error {
	last := time.Now()
	r, err := a.perform(ctx, j, func(done, total int64) {
		if now := time.Now(); now.Sub(last) > 100*time.Millisecond {
			last = now
			_ = to.Encode(report{Done: done, Total: total})
		}
	})
	if err != nil {
		return err
	}
	return to.Encode(report{Result: r})
}

// worker is a process that carries out one job after another. It is started for the first
// one, and again after one that it did not survive.
type worker struct {
	cmd    *exec.Cmd // nil: there is none
	stdin  io.WriteCloser
	stdout *bufio.Reader
	stderr bytes.Buffer
}

func (w *worker) start(ctx context.Context) error {
	exe, err := executable()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, exe)
	cmd.Args = []string{"simulate", workerName}
	w.stderr.Reset()
	cmd.Stderr = crashLog{&w.stderr, cmd}
	stdin, errIn := cmd.StdinPipe()
	stdout, errOut := cmd.StdoutPipe()
	if err := cmp.Or(errIn, errOut); err != nil {
		return err
	}
	cmd.Cancel = stdin.Close
	cmd.WaitDelay = grace
	if err := cmd.Start(); err != nil {
		return err
	}
	w.cmd, w.stdin, w.stdout = cmd, stdin, bufio.NewReader(stdout)
	return nil
}

// perform carries out a job in the worker's process.
func (w *worker) perform(ctx context.Context, j job, progress func(done, total int64)) (*reports.Result, error) {
	input, err := json.Marshal(j)
	if err != nil {
		return nil, err
	}
	if w.cmd == nil {
		if err := w.start(ctx); err != nil {
			return nil, err
		}
	}
	_, _ = w.stdin.Write(append(input, '\n')) // a worker that does not read it gives no result
	result := w.result(progress)
	if result != nil && result.Verdict != reports.VerdictCutShort {
		return result, nil
	}
	process := w.cmd
	err = w.end()
	j.removeParts() // of a worker that was killed
	switch shortage := workerShortage(w.stderr.String()); {
	case result != nil:
		return result, nil
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case shortage != nil:
		return nil, badf("%w (%s)", shortage, j.Spec.Command())
	case err == nil:
		err = errors.New("no result")
	case process.ProcessState.ExitCode() == exitBadInput && strings.HasPrefix(w.stderr.String(), "simulate: "): // a panic also exits with 2
		return nil, bad(errors.New(firstLines(w.stderr.String())))
	case process.ProcessState.ExitCode() == exitFailed:
		// An error of the run's, with its command: no break-down.
		return nil, errors.New(firstLines(w.stderr.String()))
	}
	return nil, fmt.Errorf("worker process crashed: %w: %s (%s)", err, firstLines(w.stderr.String()), j.Spec.Command())
}

// result reads reports up to that with the result, or returns nil when there is none.
func (w *worker) result(progress func(done, total int64)) *reports.Result {
	for {
		line, err := w.stdout.ReadBytes('\n')
		var r report
		if len(line) > 0 && json.Unmarshal(line, &r) == nil {
			if r.Result != nil {
				return r.Result
			}
			if progress != nil {
				progress(r.Done, r.Total)
			}
		}
		if err != nil {
			return nil
		}
	}
}

// end ends the process, if there is one, and returns how it ended.
func (w *worker) end() error {
	if w.cmd == nil {
		return nil
	}
	_ = w.stdin.Close() // it may be closed
	_, _ = io.Copy(io.Discard, w.stdout)
	err := w.cmd.Wait()
	w.cmd = nil
	return err
}

// performAlone carries out a job in a process that does nothing else.
func performAlone(ctx context.Context, j job, progress func(done, total int64)) (*reports.Result, error) {
	var w worker
	defer w.end()
	return w.perform(ctx, j, progress)
}

// executable is the file of this program. Linux knows it even when another has taken its
// place: a new build must not do the rest of a long comparison.
func executable() (string, error) {
	const own = "/proc/self/exe"
	if _, err := os.Stat(own); err == nil {
		return own, nil
	}
	return os.Executable()
}

// firstLines keeps the beginning of what a worker said, where a panic's message is.
func firstLines(s string) string {
	const most = 4000
	s = strings.TrimPrefix(strings.TrimSpace(s), "simulate: ")
	if len(s) > most {
		s = s[:most] + " …"
	}
	return s
}
