//go:build unix

package external

import (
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
