//go:build !windows

package pool

import (
	"os"
	"os/exec"
	"syscall"
)

// passPipe makes cmd inherit a pipe, and returns its descriptor there.
func passPipe(cmd *exec.Cmd, pipe *os.File) uintptr {
	cmd.ExtraFiles = []*os.File{pipe}
	return 3
}

// inheritedPipe opens the result of passPipe, and keeps it from the programs that this process starts.
func inheritedPipe(descriptor uintptr) *os.File {
	syscall.CloseOnExec(int(descriptor))
	return os.NewFile(descriptor, "reports")
}
