//go:build unix

package external

import (
	"os/exec"
	"syscall"
)

// startTree gives the child a process group of its own. Ctrl-C then reaches only this process, which ends the group.
func startTree(cmd *exec.Cmd, start func() error) (*processTree, error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(cmd.SysProcAttr)
	if err := start(); err != nil {
		return nil, err
	}
	group := -cmd.Process.Pid
	untie := tieToThisProcess(group)
	return newProcessTree(cmd, func() {
		_ = syscall.Kill(group, syscall.SIGKILL) // It may have exited.
		untie()
	}), nil
}

// leaveGroup lets a worker survive a signal to its command's process group, so that it can remove its files when its input ends.
func leaveGroup() { _ = syscall.Setpgid(0, 0) } // It fails only in the leader of a session.
