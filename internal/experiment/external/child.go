package external

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/userbug"
)

const (
	// callLimit limits the time of one call. It exceeds that of the libraries for Python and Java, which can say where
	// a loop is.
	callLimit = 10 * time.Second
	// startLimit limits the time until a program has made its declarations.
	startLimit = 30 * time.Second
	// maxLineBytes limits the bytes of a line from a program.
	maxLineBytes = 1 << 20

	maxErrorLines = 12
)

// child is a running copy of a program. Only the supervisor uses it without the lock of that program.
type child struct {
	process  *processTree
	requests *os.File
	replies  *bufio.Reader
	pipe     *os.File // under replies
	pending  []byte   // lines that the next flush writes
	firstID  uint64   // of its controllers

	// patience is the time that is left for the current call, or 0 if there is none. The supervisor counts it down.
	patience atomic.Int64
	timedOut atomic.Bool
	limit    time.Duration // of the current call

	failure *userbug.Error // why it was ended
}

// startChild starts a child. If spin is set, this process spends an otherwise idle CPU on getting the replies sooner.
func startChild(cmd *exec.Cmd, spin bool) (*child, error) {
	theirInput, requests, err := newPipe()
	if err != nil {
		return nil, err
	}
	defer theirInput.Close()
	replies, theirOutput, err := newPipe()
	if err != nil {
		return nil, errors.Join(err, requests.Close())
	}
	defer theirOutput.Close()
	cmd.Stdin, cmd.Stdout = theirInput, theirOutput
	var reader io.Reader = replies
	if spin {
		reader = newSpinningReader(replies)
	}
	c := &child{requests: requests, pipe: replies, replies: bufio.NewReaderSize(reader, maxLineBytes)}
	if err := supervise(c, cmd); err != nil {
		_, _ = requests.Close(), replies.Close()
		if cause, ok := errors.AsType[*os.PathError](err); ok {
			err = cause.Err
		}
		return nil, err
	}
	return c, nil
}

// await gives the child so long to complete a call, and returns the function that ends the wait.
func (c *child) await(limit time.Duration) func() {
	c.limit = limit
	c.patience.Store(int64(limit))
	return func() { c.patience.Store(0) }
}

// tick takes time from the current call, and kills the child if none is left.
func (c *child) tick(elapsed time.Duration) {
	left := c.patience.Load()
	if left > 0 && c.patience.CompareAndSwap(left, left-int64(elapsed)) && left <= int64(elapsed) {
		c.timedOut.Store(true)
		c.process.kill()
	}
}

func (c *child) flush() {
	_, _ = c.requests.Write(c.pending) // If the child has exited, readLine says so.
	c.pending = c.pending[:0]
}

// readLine returns the next line, which is valid until the next call. A child's report of an error is an error.
func (c *child) readLine() ([]byte, error) {
	line, err := c.replies.ReadSlice('\n')
	switch {
	case errors.Is(err, bufio.ErrBufferFull):
		return nil, fmt.Errorf("it wrote a line of more than %d bytes, which begins %.40q", maxLineBytes, line)
	case err != nil && len(line) > 0 && !c.timedOut.Load():
		return nil, strayOutput(line)
	case err != nil:
		return nil, c.whyEnded()
	}
	line = bytes.TrimRight(line, "\r\n")
	if bytes.HasPrefix(line, []byte("error ")) || bytes.HasPrefix(line, []byte("hang ")) {
		return nil, c.readError(line)
	}
	return line, nil
}

// readError returns the error that begins with a line. The rest of the child's output continues it.
func (c *child) readError(first []byte) error {
	word, text, _ := strings.Cut(string(first), " ")
	_ = c.requests.Close() // A child that does not exit by itself does so at the end of its input.
	rest, _ := io.ReadAll(io.LimitReader(c.replies, maxLineBytes))
	lines := strings.Split(strings.TrimSpace(text+"\n"+withoutCarriageReturns(rest)), "\n")
	lines = lines[:min(len(lines), maxErrorLines)]
	for i, line := range lines {
		lines[i] = fmt.Sprintf("%.300s", input.Printable(line))
	}
	return &userbug.Error{Text: strings.Join(lines, nextLine), Summary: lines[0], Hang: word == "hang"}
}

var errEnded = errors.New("the program has ended without a reply")

// whyEnded describes a child whose output has ended.
func (c *child) whyEnded() error {
	if c.timedOut.Load() {
		return &userbug.Error{Text: fmt.Sprintf("it has not replied for %v: is a loop endless, or a reply not flushed?", c.limit), Hang: true}
	}
	return fmt.Errorf("%s: %w", c.process.wait(), errEnded)
}

func strayOutput(line []byte) error {
	return fmt.Errorf("it wrote %.60q to standard output, which is no line of the protocol: print anything else to standard error", line)
}

// nextLine begins a line below the heading of an error.
const nextLine = "\n  "

// fail ends the child, and returns the error of this and all later calls.
func (c *child) fail(heading string, cause error) *userbug.Error {
	release(c)
	_, _ = c.requests.Close(), c.pipe.Close()
	c.failure = &userbug.Error{Text: fmt.Sprint(heading, nextLine, cause), Summary: cause.Error()}
	if bug, ok := errors.AsType[*userbug.Error](cause); ok {
		c.failure.Summary, c.failure.Hang = cmp.Or(bug.Summary, bug.Text), bug.Hang
	}
	return c.failure
}
