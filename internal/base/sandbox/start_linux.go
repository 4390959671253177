//go:build amd64 || arm64

package sandbox

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// Check returns an error unless programs can be confined here.
func Check() error {
	if _, _, errno := unix.Syscall(unix.SYS_LANDLOCK_CREATE_RULESET, 0, 0, unix.LANDLOCK_CREATE_RULESET_VERSION); errno != 0 {
		return fmt.Errorf("%w: it lacks Landlock, of Linux 5.13 or later: %w", ErrUnavailable, errno)
	}
	if _, err := os.ReadFile("/proc/self/status"); err != nil {
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	// Only a process that has restricted itself finds that the program is missing.
	_, err := new(Sandbox).Start(&exec.Cmd{Args: []string{""}})
	if errors.Is(err, ErrUnavailable) {
		return err
	}
	return nil
}

// Start starts a command in the sandbox, as the leader of a new process group. The caller must call watch, which returns
// when the program has exited or has exceeded a limit, and must then kill that group.
func (s *Sandbox) Start(cmd *exec.Cmd) (watch func() Excess, _ error) {
	failures, theirFailures, err := os.Pipe()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	defer failures.Close()

	program, exited := cmd.Path, -1
	cmd.Args = slices.Concat([]string{launcherName, strconv.Itoa(3 + len(cmd.ExtraFiles)), s.Scratch}, s.Readable, []string{"--", program}, cmd.Args)
	cmd.Path, cmd.ExtraFiles = "/proc/self/exe", append(cmd.ExtraFiles, theirFailures)
	cmd.SysProcAttr = cmp.Or(cmd.SysProcAttr, new(syscall.SysProcAttr))
	cmd.SysProcAttr.Setpgid, cmd.SysProcAttr.PidFD = true, &exited
	err = cmd.Start()
	cmd.Path, _ = program, theirFailures.Close()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}

	failure, _ := io.ReadAll(failures) // It ends when the program replaces the launcher.
	switch errno, notNumber := strconv.Atoi(string(failure)); {
	case exited < 0:
		err = fmt.Errorf("%w: it cannot wait for a process by a descriptor", ErrUnavailable)
	case len(failure) == 0:
		return func() Excess { return s.watch(cmd.Process.Pid, exited) }, nil
	case notNumber == nil:
		err = syscall.Errno(errno)
	default:
		err = fmt.Errorf("%w: %s", ErrUnavailable, failure)
	}
	_, _, _ = cmd.Process.Kill(), cmd.Wait(), unix.Close(exited)
	return nil, err
}
