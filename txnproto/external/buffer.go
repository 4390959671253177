package external

import (
	"fmt"
	"os"
	"os/exec"
	"sync/atomic"
)

// bufferVariable is the environment variable that offers a shared buffer, as the path /proc/PID/fd/N. A library accepts it
// only if PID is its parent, because a wrapper in between may want to see the lines.
//
// The buffer is private to the libraries. Users' executables contain the one for C++, so another layout needs another name.
const bufferVariable = "INTERLEAVE_BUFFER_1"

const bufferBytes = 4096

// bufferLayout is the memory that this process shares with a child. It holds one message at a time; see channel.
type bufferLayout struct {
	// length is that of a request, or minus that of a reply. The sender sets it last, and the receiver clears it.
	length atomic.Int32
	// Each side sets its mark while it reads its pipe.
	hostBlocked, childBlocked atomic.Int32
	accepted                  atomic.Int32 // set by the child before its greeting
	data                      [bufferBytes - 16]byte
}

type sharedBuffer struct {
	*bufferLayout
	file *os.File
	free func()
}

// offer tells a child where the buffer is. A sandbox hides the descriptors of this process, so a child in one inherits its own,
// under a path that a library of any release accepts.
func (b *sharedBuffer) offer(cmd *exec.Cmd, confined bool) {
	path := fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), b.file.Fd())
	if confined {
		cmd.ExtraFiles, path = []*os.File{b.file}, fmt.Sprintf("/proc/%d/../self/fd/3", os.Getpid())
	}
	cmd.Env = append(cmd.Env, bufferVariable+"="+path)
}

func (b *bufferLayout) hasRequest() bool { return b.length.Load() > 0 }
func (b *bufferLayout) hasReply() bool   { return b.length.Load() < 0 }

func (b *bufferLayout) putRequest(message []byte) { b.length.Store(int32(copy(b.data[:], message))) }

// takeReply returns the reply, which is valid until the next request, or nil if there is none.
func (b *bufferLayout) takeReply() []byte {
	n := -int64(b.length.Load())
	if n <= 0 {
		return nil
	}
	b.length.Store(0)
	return b.data[:min(n, int64(len(b.data)))] // A bug in C++ can overwrite the length.
}
