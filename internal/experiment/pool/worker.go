package pool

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
	"strings"

	"interleave/internal/base/exit"
	"interleave/reports"
)

// worker is a process that carries out one job after another. It is started for the first
// one, and again after one that it did not survive.
type worker struct {
	cmd    *exec.Cmd          // nil: there is none
	cancel context.CancelFunc // stops the process
	stdin  io.WriteCloser
	stdout *bufio.Reader
	stderr bytes.Buffer
}

func (w *worker) start() error {
	exe, err := Executable()
	if err != nil {
		return err
	}
	life, cancel := context.WithCancel(context.Background())
	w.cancel = cancel
	cmd := exec.CommandContext(life, exe)
	cmd.Args = []string{"simulate", WorkerCommand}
	w.stderr.Reset()
	cmd.Stderr = crashLog{&w.stderr, cmd}
	stdin, errIn := cmd.StdinPipe()
	stdout, errOut := cmd.StdoutPipe()
	if err := cmp.Or(errIn, errOut); err != nil {
		return err
	}
	cmd.Cancel = stdin.Close
	cmd.WaitDelay = Grace
	if err := cmd.Start(); err != nil {
		return err
	}
	w.cmd, w.stdin, w.stdout = cmd, stdin, bufio.NewReader(stdout)
	return nil
}

// Execute implements Executor. The end of ctx stops the process.
func (w *worker) Execute(ctx context.Context, j Job, progress func(done, total int64)) (*reports.Result, error) {
	input, err := json.Marshal(j)
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if w.cmd == nil {
		if err := w.start(); err != nil {
			return nil, err
		}
	}
	_, _ = w.stdin.Write(append(input, '\n')) // a worker that does not read it gives no result
	detach := context.AfterFunc(ctx, w.cancel)
	defer detach()
	last := w.lastReport(progress)
	result := last.Result
	if result != nil && result.Verdict != reports.VerdictCutShort && detach() {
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
		return nil, withCommand(exit.Bad(shortage), j.Spec.Command())
	case err == nil:
		err = errors.New("no result")
	case process.ProcessState.ExitCode() == exit.BadInput && strings.HasPrefix(w.stderr.String(), "simulate: "): // a panic also exits with 2
		return nil, exit.Bad(errors.New(firstLines(w.stderr.String())))
	case process.ProcessState.ExitCode() == exit.Failed:
		// An error of the run's, with its command: no break-down.
		text := firstLines(w.stderr.String())
		return nil, &JobError{cmp.Or(last.Cause, text), errors.New(text)}
	}
	return nil, withCommand(fmt.Errorf("worker process crashed: %w: %s", err, firstLines(w.stderr.String())), j.Spec.Command())
}

// lastReport reads reports up to the one with the job's result or the cause of its failure. It returns the zero report
// if the worker exits without either.
func (w *worker) lastReport(progress func(done, total int64)) report {
	for {
		line, err := w.stdout.ReadBytes('\n')
		var r report
		if len(line) > 0 && json.Unmarshal(line, &r) == nil {
			if r.Result != nil || r.Cause != "" {
				return r
			}
			if progress != nil {
				progress(r.Done, r.Total)
			}
		}
		if err != nil {
			return report{}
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
	w.cancel()
	w.cmd = nil
	return err
}

// Close implements Executor.
func (w *worker) Close() { _ = w.end() }

// Executable is the file of this program. Linux knows it even when another has taken its
// place: a new build must not do the rest of a long comparison.
func Executable() (string, error) {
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
