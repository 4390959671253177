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
	"time"

	"interleave/internal/base/busytime"
	"interleave/internal/base/input"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/sandbox"
	"interleave/internal/base/userbug"
)

const (
	// libraryCallLimit limits the time of one call in Python or Java. Their libraries can say where a loop is.
	libraryCallLimit = 5 * time.Second
	// callLimit limits the time of one call in any other language.
	callLimit = 10 * time.Second
	// libraryStartLimit limits the time until a file in Python has made its declarations.
	libraryStartLimit = 20 * time.Second
	// startLimit limits the time until any other program has made its declarations.
	startLimit = 30 * time.Second
	// maxLineBytes limits the bytes of a line from a program.
	maxLineBytes = 1 << 20

	maxErrorLines = 12
)

// librarySeconds returns a limit as the argument of a library, which enforces it.
func librarySeconds(limit time.Duration) float64 {
	return float64(limit.Seconds() * busytime.ChildFactor)
}

// child is a running copy of a program. It is used under the lock of that program.
type child struct {
	supervised
	channel channel
	replies *bufio.Reader  // of channel
	pending []byte         // lines that the next flush writes
	firstID uint64         // of its controllers
	failure *userbug.Error // why it was ended

	maxMemory memlimit.Bytes // or 0
	// held estimates what this process keeps for the child: its timers, and its messages in transit.
	held memlimit.Bytes
}

// startChild starts a child whose prints go to output, which may be nil.
func startChild(cmd *exec.Cmd, box *sandbox.Sandbox, output *os.File, polls bool) (*child, error) {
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
	c := &child{supervised: supervised{sandbox: box}, channel: channel{requests: requests, replies: replies}}
	c.replies = bufio.NewReaderSize(&c.channel, maxLineBytes)
	if output != nil {
		cmd.Stderr, c.output = output, output
	}
	if polls {
		c.channel.buffer, c.channel.budget = newSharedBuffer(), newPollBudget()
	}
	if c.channel.buffer != nil {
		c.channel.buffer.offer(cmd, box != nil)
	}
	if err := supervise(&c.supervised, cmd); err != nil {
		c.channel.close()
		if cause, ok := err.(*os.PathError); ok {
			err = cause.Err
		}
		return nil, err
	}
	c.channel.affinity = newAffinity(cmd.Process.Pid)
	return c, nil
}

func (c *child) flush() {
	c.channel.send(c.pending)
	c.pending = c.pending[:0]
}

// readLine returns the next line, which is valid until the next call. A child's report of an error is an error.
func (c *child) readLine() ([]byte, error) {
	line, err := c.replies.ReadSlice('\n')
	c.channel.affinity.unbind()                                   // A reply that was written too early needs no Read.
	for err == nil && len(line) == 1 && c.channel.buffer != nil { // An empty line only wakes this process.
		line, err = c.replies.ReadSlice('\n')
	}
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
	_ = c.channel.requests.Close() // A child that does not exit by itself does so at the end of its input.
	rest, _ := io.ReadAll(io.LimitReader(c.replies, maxLineBytes))
	lines := strings.Split(strings.TrimSpace(text+"\n"+withoutCarriageReturns(rest)), "\n")
	lines = lines[:min(len(lines), maxErrorLines)]
	for i, line := range lines {
		lines[i] = fmt.Sprintf("%.300s", input.Printable(line))
	}
	return &userbug.Error{Text: strings.Join(lines, nextLine), Summary: lines[0], Hang: word == "hang"}
}

// hold counts memory that a line of the child makes this process keep. A quarter of the child's limit leaves room for garbage.
func (c *child) hold(size memlimit.Bytes) error {
	if c.held += size; c.maxMemory > 0 && c.held > c.maxMemory/4 {
		return &userbug.Error{Text: fmt.Sprintf("its pending messages and timers take more than %v of memory", c.maxMemory/4), Hang: true}
	}
	return nil
}

// sizeOfEvent is the memory of a timer, or of a message with some numbers.
func sizeOfEvent(numbers int) memlimit.Bytes { return memlimit.Bytes(256 + 8*numbers) }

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

func (c *child) end() {
	release(&c.supervised)
	c.channel.close()
}

// fail ends the child, and returns the error of this and all later calls.
func (c *child) fail(heading string, cause error) *userbug.Error {
	c.end()
	c.failure = &userbug.Error{Text: fmt.Sprint(heading, nextLine, cause), Summary: cause.Error()}
	if bug, ok := errors.AsType[*userbug.Error](cause); ok {
		c.failure.Summary, c.failure.Hang = cmp.Or(bug.Summary, bug.Text), bug.Hang
	}
	// Each language reports a failed allocation in its own way, if at all. To repeat it takes as long as a hang.
	excess := c.excess.Load()
	if excess == nil && c.maxMemory > 0 && peakMemory(c.process.cmd.ProcessState) > c.maxMemory/2 {
		excess = new(sandbox.OutOfMemory(c.maxMemory))
	}
	if excess != nil {
		c.failure.Summary, c.failure.Hang = excess.Error(), true
		c.failure.Text += nextLine + c.failure.Summary
	} else if !c.failure.Hang {
		c.noteFailure(cause.Error())
	}
	return c.failure
}
