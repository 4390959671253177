// Package sandbox runs a program that nobody has vouched for, on Linux, without privileges or namespaces.
//
//	this process ── Start ──> a copy of it, which restricts itself ── exec ──> the program, and all that it starts
//	             <── samples their memory, processes and files ─────────────
//
// Landlock decides which files the program can open, create or remove. Only its first version is used, so a program meets the
// same rules on every kernel since Linux 5.13. A seccomp filter allows a list of system calls, and so closes what that version
// leaves open: truncation, the modes and times of files, ioctl, sockets and signals. It also keeps every process in the
// program's process group, which can therefore be counted and killed as one.
//
// The program can still call stat and readlink on any path that it guesses.
package sandbox

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"

	"interleave/internal/base/memlimit"
)

const (
	// maxProcesses limits the processes of a submission.
	maxProcesses = 64
	// maxThreads limits the threads of a submission.
	maxThreads = 1024
)

// Sandbox says what a program may use. Its environment, working directory and open files are those of its command.
type Sandbox struct {
	// Readable has the files and directories that it may read and execute. Some may not exist.
	Readable []string
	// Scratch is the only directory in which it may write.
	Scratch string
	// Memory limits the sum of the memory of its processes and the size of its files.
	Memory memlimit.Bytes
}

// Excess is the error of a program that has exceeded a limit.
type Excess string

// Error implements error.
func (e Excess) Error() string { return string(e) }

// OutOfMemory returns the Excess for a limit on memory.
func OutOfMemory(limit memlimit.Bytes) Excess {
	return Excess(fmt.Sprintf("it has exhausted its %v of memory", limit))
}

// ErrUnavailable is wrapped by an error that is due to this system, and not to the program.
var ErrUnavailable = errors.New("this system cannot confine a program")

// Try runs a trusted program to its end, to find out whether it works in the sandbox.
func (s *Sandbox) Try(cmd *exec.Cmd) error {
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	watch, err := s.Start(cmd)
	if err != nil {
		return err
	}
	if excess := watch(); excess != "" {
		_ = cmd.Process.Kill() // Wait reports it.
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("%w: %.300s", err, bytes.TrimSpace(output.Bytes()))
	}
	return nil
}
