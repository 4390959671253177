package pool

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"interleave/internal/base/exit"
)

// A Process is a copy of this executable that runs WorkerCommand. It receives JSON on its standard input, answers with
// lines of JSON on a pipe of their own (see TakeStreams), and must exit when its input ends. It therefore ends with its
// parent, even if that is killed.
type Process struct {
	cmd     *exec.Cmd
	stop    context.CancelFunc
	stdin   io.WriteCloser
	pipe    *os.File
	reports *json.Decoder // of pipe
	crash   crashLog
	// lastWords is the error that the process has reported or, after Wait, its crash report.
	lastWords string
}

// StartProcess starts a worker process with further environment variables and arguments. The caller must call Wait.
func StartProcess(environment []string, args ...string) (*Process, error) {
	exe, err := Executable()
	if err != nil {
		return nil, err
	}
	pipe, theirs, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer theirs.Close()
	life, stop := context.WithCancel(context.Background())
	cmd := exec.CommandContext(life, exe)
	p := &Process{cmd: cmd, stop: stop, pipe: pipe, reports: json.NewDecoder(pipe)}
	p.crash = crashLog{prints: os.Stderr, kill: func() { _ = cmd.Process.Kill() }} // It may have exited.
	cmd.Args = append([]string{"simulate", WorkerCommand}, args...)
	cmd.Env = append(os.Environ(), environment...)
	cmd.Stderr = &p.crash
	adopt(cmd, fmt.Sprint(passPipe(cmd, theirs)))
	if p.stdin, err = cmd.StdinPipe(); err == nil {
		cmd.Cancel = p.stdin.Close
		cmd.WaitDelay = Grace
		err = cmd.Start()
	}
	if err != nil {
		stop()
		return nil, errors.Join(err, pipe.Close())
	}
	return p, nil
}

// Send writes a JSON value to the process. A process that does not read it gives no answer.
func (p *Process) Send(value []byte) { _, _ = p.stdin.Write(append(value, '\n')) }

// Receive returns the next report of the process. ok is false once the reports have ended, or if one is not a T. The
// caller must then call Wait.
func Receive[T any](p *Process) (value T, ok bool) {
	for {
		var line json.RawMessage
		if p.reports.Decode(&line) != nil { // A killed worker leaves part of a report.
			return value, false
		}
		if line[0] != '"' {
			err := json.Unmarshal(line, &value)
			return value, err == nil
		}
		var text string
		_ = json.Unmarshal(line, &text) // The decoder has checked it.
		p.lastWords += text
	}
}

// Pid returns the ID of the process.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Stop ends the input of the process, and kills it unless it exits within Grace. Any goroutine may call it.
func (p *Process) Stop() { p.stop() }

// Wait ends the input of the process, and returns how it exited.
func (p *Process) Wait() error {
	_ = p.stdin.Close() // it may be closed
	for more := true; more; {
		_, more = Receive[struct{}](p)
	}
	_ = p.pipe.Close() // It was only read.
	defer p.stop()
	exited := p.cmd.Wait()
	if crashed := !p.cmd.ProcessState.Success() && p.lastWords == ""; crashed {
		p.lastWords = p.crash.held.String()
	} else {
		_, _ = p.crash.held.WriteTo(p.crash.prints) // A lost print must not fail the run.
	}
	return exited
}

// Failure explains why the process exited unasked. exited is the result of Wait.
func (p *Process) Failure(exited error) error {
	if shortage := workerShortage(p.lastWords); shortage != nil {
		return shortage
	}
	if p.cmd.ProcessState.ExitCode() == exit.Failed && strings.HasPrefix(p.lastWords, "simulate: ") {
		return errors.New(firstLines(p.lastWords)) // It has reported an error.
	}
	return fmt.Errorf("worker process crashed: %w: %s", cmp.Or(exited, errNoResult), firstLines(p.lastWords))
}

// Executable is the file of this program. Linux knows it even when another has taken its
// place: a new build must not do the rest of a long comparison.
func Executable() (string, error) {
	const own = "/proc/self/exe"
	if _, err := os.Stat(own); err == nil {
		return own, nil
	}
	return os.Executable()
}

// ExecutableHash returns the start of the SHA-256 of this program, in hexadecimal.
func ExecutableHash() (string, error) {
	name, err := Executable()
	if err != nil {
		return "", err
	}
	executable, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer executable.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, executable); err != nil {
		return "", err
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:8]), nil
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
