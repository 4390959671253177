package pool

import (
	"os"
	"os/exec"
	"syscall"
)

// passPipe makes cmd inherit an end of an os.Pipe, and returns its handle there.
func passPipe(cmd *exec.Cmd, pipe *os.File) uintptr {
	cmd.SysProcAttr = &syscall.SysProcAttr{AdditionalInheritedHandles: []syscall.Handle{syscall.Handle(pipe.Fd())}}
	return pipe.Fd()
}

// inheritedPipe opens the result of passPipe. Go passes a program only the handles that it is asked to.
func inheritedPipe(handle uintptr) *os.File { return os.NewFile(handle, "reports") }
