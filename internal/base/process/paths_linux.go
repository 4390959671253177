//go:build amd64 || arm64

package process

import (
	"errors"

	"golang.org/x/sys/unix"

	"interleave/internal/base/seccomp"
)

// pathCalls are the system calls with which package os inspects, changes or executes a file without opening it.
var pathCalls = []uint32{
	unix.SYS_NEWFSTATAT, unix.SYS_STATX, unix.SYS_FACCESSAT, unix.SYS_FACCESSAT2, unix.SYS_READLINKAT, unix.SYS_CHDIR,
	unix.SYS_MKDIRAT, unix.SYS_UNLINKAT, unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2, unix.SYS_LINKAT, unix.SYS_SYMLINKAT,
	unix.SYS_TRUNCATE, unix.SYS_FCHMODAT, unix.SYS_FCHMODAT2, unix.SYS_FCHOWNAT, unix.SYS_UTIMENSAT, unix.SYS_EXECVE,
}

// refusePaths installs a seccomp filter on all threads, under which each of pathCalls fails with Refusal. It does
// nothing on a kernel without seccomp filters.
func refusePaths() error {
	err := seccomp.Install([]seccomp.Rule{{Result: seccomp.Return(Refusal), Calls: pathCalls}}, seccomp.Allow)
	if errors.Is(err, unix.ENOSYS) || errors.Is(err, unix.EINVAL) {
		return nil
	}
	return err
}
