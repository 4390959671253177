//go:build unix

package external

import (
	"os"
	"os/exec"
	"syscall"
)

// startTree gives the child a process group of its own. Ctrl-C then reaches only this process, which ends the group.
func startTree(cmd *exec.Cmd) (*processTree, error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(cmd.SysProcAttr)
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	group := -cmd.Process.Pid
	return newProcessTree(cmd, func() { _ = syscall.Kill(group, syscall.SIGKILL) }), nil // It may have exited.
}

// newPipe returns a blocking pipe. One from os.Pipe would also wake the thread of Go's poller for every line.
func newPipe() (r, w *os.File, _ error) {
	syscall.ForkLock.RLock() // No other child may inherit it before it is marked.
	defer syscall.ForkLock.RUnlock()
	var ends [2]int
	if err := syscall.Pipe(ends[:]); err != nil {
		return nil, nil, os.NewSyscallError("pipe", err)
	}
	syscall.CloseOnExec(ends[0])
	syscall.CloseOnExec(ends[1])
	return os.NewFile(uintptr(ends[0]), "|0"), os.NewFile(uintptr(ends[1]), "|1"), nil
}
