package pool

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/protofile"
)

// A Process is a copy of this executable that runs WorkerCommand. It receives JSON on its standard input, answers with
// lines of JSON, and must exit when its input ends. It therefore ends with its parent, even if that is killed.
type Process struct {
	cmd    *exec.Cmd
	stop   context.CancelFunc
	stdin  io.WriteCloser
	stdout *bufio.Reader
	stderr bytes.Buffer
}

// StartProcess starts a worker process with further environment variables and arguments. The caller must call Wait.
func StartProcess(environment []string, args ...string) (*Process, error) {
	exe, err := Executable()
	if err != nil {
		return nil, err
	}
	life, stop := context.WithCancel(context.Background())
	cmd := exec.CommandContext(life, exe)
	p := &Process{cmd: cmd, stop: stop}
	cmd.Args = slices.Concat([]string{"simulate", WorkerCommand}, args, protofile.InheritedArgs())
	cmd.Env = append(os.Environ(), environment...)
	cmd.Stderr = crashLog{&p.stderr, cmd}
	stdin, errIn := cmd.StdinPipe()
	stdout, errOut := cmd.StdoutPipe()
	if err = cmp.Or(errIn, errOut); err == nil {
		cmd.Cancel = stdin.Close
		cmd.WaitDelay = Grace
		err = cmd.Start()
	}
	if err != nil {
		stop()
		return nil, err
	}
	p.stdin, p.stdout = stdin, bufio.NewReader(stdout)
	return p, nil
}

// Send writes a JSON value to the process. A process that does not read it gives no answer.
func (p *Process) Send(value []byte) { _, _ = p.stdin.Write(append(value, '\n')) }

// Receive returns the next line of the process's output that is a T in JSON. ok is false once the output has ended.
// Any other line was printed by a protocol that is being debugged, and goes to standard error.
func Receive[T any](p *Process) (value T, ok bool) {
	for {
		line, err := p.stdout.ReadBytes('\n')
		var decoded T
		if len(line) > 0 && json.Unmarshal(line, &decoded) == nil {
			return decoded, true
		}
		if len(bytes.TrimSpace(line)) > 0 && bytes.HasSuffix(line, []byte("\n")) { // A killed worker leaves part of a report.
			_, _ = os.Stderr.Write(line)
		}
		if err != nil {
			return value, false
		}
	}
}

// NewEncoder returns the encoder with which a worker process writes to out what its parent will Receive.
func NewEncoder(out io.Writer) *json.Encoder { return json.NewEncoder(onNewLine{out}) }

// onNewLine starts each write on a new line. A protocol that is being debugged may print to the same
// stream, and the parent would wait forever for a report that follows an unfinished line.
type onNewLine struct{ to io.Writer }

func (w onNewLine) Write(p []byte) (int, error) {
	n, err := w.to.Write(append([]byte{'\n'}, p...))
	return max(0, n-1), err
}

// Stop ends the input of the process, and kills it unless it exits within Grace. Any goroutine may call it.
func (p *Process) Stop() { p.stop() }

// Wait ends the input of the process, and returns how it exited.
func (p *Process) Wait() error {
	_ = p.stdin.Close() // it may be closed
	_, _ = io.Copy(io.Discard, p.stdout)
	defer p.stop()
	return p.cmd.Wait()
}

// Failure explains why the process exited unasked. exited is the result of Wait.
func (p *Process) Failure(exited error) error {
	if shortage := workerShortage(p.stderr.String()); shortage != nil {
		return shortage
	}
	if stderr := p.stderr.String(); p.cmd.ProcessState.ExitCode() == exit.Failed && strings.HasPrefix(stderr, "simulate: ") {
		return errors.New(firstLines(stderr)) // It has reported an error.
	}
	return fmt.Errorf("worker process crashed: %w: %s", cmp.Or(exited, errNoResult), firstLines(p.stderr.String()))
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
