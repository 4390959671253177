//go:build unix

package external

import (
	"io"
	"os"

	"golang.org/x/sys/unix"
)

const (
	// spinPolls take some tens of microseconds, in which nearly every reply arrives if the child has a CPU.
	spinPolls = 100
	// restReads is the number of reads that block at once after a spin has failed.
	restReads = 200
)

// spinningReader polls a pipe for a moment before it blocks, because waking an idle CPU takes longer than most replies.
// On a busy machine the child has no CPU meanwhile, so the spins fail and become rare.
type spinningReader struct {
	pipe *os.File
	poll []unix.PollFd
	rest int
}

func newSpinningReader(pipe *os.File) io.Reader {
	return &spinningReader{pipe: pipe, poll: []unix.PollFd{{Fd: int32(pipe.Fd()), Events: unix.POLLIN}}}
}

// Read implements io.Reader.
func (r *spinningReader) Read(p []byte) (int, error) {
	if r.rest > 0 {
		r.rest--
	} else if !r.spin() {
		r.rest = restReads
	}
	return r.pipe.Read(p)
}

func (r *spinningReader) spin() bool {
	for range spinPolls {
		if ready, err := unix.Poll(r.poll, 0); ready > 0 || err != nil {
			return err == nil
		}
	}
	return false
}
