package external

import (
	"io"
	"os"
	"time"
)

// channel carries the messages between this process and a child, which take turns.
//
// A round trip through two blocking pipes wakes two processes, and on an idle machine two CPUs. That takes many times as
// long as a typical call. This process therefore polls for the reply while its pollBudget allows that. If the child has
// accepted the shared buffer, both sides poll, and use the buffer in place of the pipes:
//
//   - Any message may take the pipe, and one that is too long must. The child uses the buffer only to reply to a request
//     in it, so this process alone decides when both stop polling.
//   - The sender polls for the next message until pollLimit, and then blocks on its pipe. It yields its CPU between two
//     polls, because the receiver may be waiting for that CPU.
//   - An empty line on the pipe wakes the receiver. The sender writes one at once if the receiver is marked as blocked. That
//     mark is only a hint, so the sender also writes one before it blocks, if its message is still in the buffer.
//
// Where polling does not pay, the two sides share one CPU instead; see affinity.
type channel struct {
	requests io.WriteCloser
	replies  io.ReadCloser // an *os.File, unless budget is nil
	buffer   *sharedBuffer // nil if the child has only the pipes
	budget   *pollBudget   // nil if this process neither polls nor binds
	affinity affinity
	polls    bool   // the next Read begins by polling
	unread   []byte // the rest of a reply in the buffer
}

// pollLimit exceeds the time in which an idle virtual CPU wakes. Otherwise, two sides that have blocked once would go on
// missing each other. The libraries have the same limit.
const pollLimit = 200 * time.Microsecond

// send ignores errors. If the child has exited, Read says so.
func (c *channel) send(message []byte) {
	if c.budget != nil {
		c.polls = c.budget.allows()
		// Two sides that poll on one CPU make the kernel move other programs off it.
		if c.polls && (c.buffer == nil || !c.budget.backsOff()) {
			c.affinity.releaseChild()
		} else {
			c.affinity.bind()
		}
	}
	switch {
	case !c.polls || c.buffer == nil || len(message) > len(c.buffer.data):
		_, _ = c.requests.Write(message)
	default:
		c.buffer.putRequest(message)
		if c.buffer.childBlocked.Load() != 0 {
			c.wakeChild()
		}
	}
}

func (c *channel) wakeChild() { _, _ = io.WriteString(c.requests, "\n") }

// Read implements io.Reader. With a buffer, there can be empty lines between the replies.
func (c *channel) Read(p []byte) (int, error) {
	defer c.affinity.unbind()
	if !c.polls {
		return c.receive(p)
	}
	c.polls = false
	began := realTime()
	for !c.hasReply() && (realTime()-began).Abs() < pollLimit {
		yieldCPU()
	}
	if c.buffer != nil && c.buffer.hasRequest() {
		c.wakeChild()
	}
	n, err := c.receive(p)
	allowance := bufferAllowance
	if c.buffer == nil {
		allowance = pipeAllowance
	}
	c.budget.charge(realTime()-began, allowance)
	return n, err
}

func (c *channel) hasReply() bool {
	if c.buffer == nil {
		return isReadable(c.replies.(*os.File))
	}
	return c.buffer.hasReply()
}

// receive reads from the buffer if that has a reply, and otherwise blocks on the pipe.
func (c *channel) receive(p []byte) (int, error) {
	if c.buffer == nil {
		return c.replies.Read(p)
	}
	if len(c.unread) == 0 {
		c.unread = c.buffer.takeReply()
	}
	if n := copy(p, c.unread); n > 0 {
		c.unread = c.unread[n:]
		return n, nil
	}
	c.buffer.hostBlocked.Store(1)
	defer c.buffer.hostBlocked.Store(0)
	return c.replies.Read(p)
}

func (c *channel) close() {
	c.affinity.unbind()
	_, _ = c.requests.Close(), c.replies.Close()
	c.dropBuffer()
}

func (c *channel) dropBuffer() {
	if c.buffer != nil {
		c.buffer.free()
		c.buffer, c.unread = nil, nil
	}
}
