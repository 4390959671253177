//go:build amd64 || arm64

package sandbox

import (
	"slices"

	"golang.org/x/sys/unix"

	"interleave/internal/base/seccomp"
)

// ownCalls affect only the caller's memory, threads, descriptors and children, or are checked by Landlock.
var ownCalls = []uint32{
	unix.SYS_READ, unix.SYS_WRITE, unix.SYS_READV, unix.SYS_WRITEV, unix.SYS_PREAD64, unix.SYS_PWRITE64, unix.SYS_LSEEK,
	unix.SYS_CLOSE, unix.SYS_CLOSE_RANGE, unix.SYS_DUP, unix.SYS_DUP3, unix.SYS_PIPE2, unix.SYS_EVENTFD2, unix.SYS_SENDTO, unix.SYS_RECVFROM,
	unix.SYS_GETSOCKNAME, unix.SYS_PPOLL, unix.SYS_PSELECT6, unix.SYS_EPOLL_CREATE1, unix.SYS_EPOLL_CTL, unix.SYS_EPOLL_PWAIT,

	unix.SYS_FSTAT, unix.SYS_NEWFSTATAT, unix.SYS_STATX, unix.SYS_FSTATFS, unix.SYS_FACCESSAT, unix.SYS_FACCESSAT2, unix.SYS_READLINKAT,
	unix.SYS_GETDENTS64, unix.SYS_GETCWD, unix.SYS_CHDIR, unix.SYS_FCHDIR, unix.SYS_UNLINKAT, unix.SYS_RENAMEAT,
	unix.SYS_FTRUNCATE, unix.SYS_FSYNC, unix.SYS_FDATASYNC,

	unix.SYS_BRK, unix.SYS_MMAP, unix.SYS_MUNMAP, unix.SYS_MREMAP, unix.SYS_MPROTECT, unix.SYS_MADVISE, unix.SYS_MSYNC, unix.SYS_MEMBARRIER,

	unix.SYS_FUTEX, unix.SYS_SET_ROBUST_LIST, unix.SYS_SET_TID_ADDRESS, unix.SYS_RSEQ, unix.SYS_SCHED_YIELD, unix.SYS_SCHED_GETAFFINITY,
	unix.SYS_GETCPU, unix.SYS_EXECVE, unix.SYS_WAIT4, unix.SYS_WAITID, unix.SYS_EXIT, unix.SYS_EXIT_GROUP,
	unix.SYS_RT_SIGACTION, unix.SYS_RT_SIGPROCMASK, unix.SYS_RT_SIGRETURN, unix.SYS_RT_SIGSUSPEND, unix.SYS_RT_SIGTIMEDWAIT,
	unix.SYS_SIGALTSTACK, unix.SYS_RESTART_SYSCALL, unix.SYS_SETITIMER, unix.SYS_GETITIMER,

	unix.SYS_CLOCK_GETTIME, unix.SYS_CLOCK_GETRES, unix.SYS_CLOCK_NANOSLEEP, unix.SYS_NANOSLEEP, unix.SYS_GETTIMEOFDAY, unix.SYS_TIMES,
	unix.SYS_GETRANDOM, unix.SYS_GETRUSAGE, unix.SYS_GETRLIMIT, unix.SYS_UNAME, unix.SYS_SYSINFO, unix.SYS_GETPID, unix.SYS_GETPPID, unix.SYS_GETTID,
	unix.SYS_GETUID, unix.SYS_GETEUID, unix.SYS_GETGID, unix.SYS_GETEGID,
}

// refusedCalls fail with EPERM, unless an earlier rule allows them. Any other call fails with ENOSYS, as on an old kernel, so
// that a library falls back on one that is allowed.
var refusedCalls = []uint32{
	unix.SYS_OPENAT, unix.SYS_MKDIRAT, unix.SYS_SYMLINKAT, unix.SYS_LINKAT, unix.SYS_TRUNCATE,
	unix.SYS_FCHOWN, unix.SYS_FCHOWNAT, unix.SYS_SOCKET, unix.SYS_SOCKETPAIR, unix.SYS_KILL, unix.SYS_TGKILL,
	unix.SYS_PTRACE, unix.SYS_PRLIMIT64, unix.SYS_FCNTL,
}

// ignoredCalls succeed without an effect, since a copy of a file, or the start of a process, makes them in passing.
var ignoredCalls = []uint32{unix.SYS_SETSID, unix.SYS_SETPGID, unix.SYS_FCHMOD, unix.SYS_FCHMODAT, unix.SYS_UTIMENSAT}

// rules returns the filter of a program whose process, and so whose process group, has the number pid.
func rules(pid int) []seccomp.Rule {
	allow := func(call uint32, tests ...seccomp.Test) seccomp.Rule {
		return seccomp.Rule{Result: seccomp.Allow, Calls: []uint32{call}, If: tests}
	}
	allowValues := func(call, argument uint32, values ...int) (rules []seccomp.Rule) {
		for _, value := range values {
			rules = append(rules, allow(call, seccomp.Is(argument, value)))
		}
		return rules
	}
	// The first version of Landlock lets a program truncate a file that it opens without the right to write.
	allowOpen := func(call, flags uint32) []seccomp.Rule {
		return []seccomp.Rule{
			allow(call, bits(flags, unix.O_ACCMODE|unix.O_TRUNC, unix.O_RDONLY)),
			allow(call, bits(flags, unix.O_ACCMODE, unix.O_WRONLY)), allow(call, bits(flags, unix.O_ACCMODE, unix.O_RDWR)),
		}
	}
	const outsideGroup = unix.CLONE_PARENT | unix.CLONE_NEWUSER | unix.CLONE_NEWNS | unix.CLONE_NEWPID | unix.CLONE_NEWNET |
		unix.CLONE_NEWIPC | unix.CLONE_NEWUTS | unix.CLONE_NEWCGROUP
	const owner = 0o700 // A directory must stay readable, to be measured and removed.
	return slices.Concat(
		[]seccomp.Rule{
			{Result: seccomp.Allow, Calls: slices.Concat(ownCalls, olderOwnCalls)},
			allow(unix.SYS_CLONE, bits(0, outsideGroup, 0)),
			allow(unix.SYS_MKDIRAT, bits(2, owner, owner)), allow(mkdirCall, bits(1, owner, owner)), allow(unix.SYS_UMASK, bits(0, owner, 0)),
			allow(unix.SYS_SOCKETPAIR, seccomp.Is(0, unix.AF_UNIX), bits(1, 0xf, unix.SOCK_STREAM)), // One for datagrams could reach others.
			allow(unix.SYS_TGKILL, seccomp.Is(0, pid)), allow(unix.SYS_PRLIMIT64, seccomp.Is(0, 0)),
		},
		allowOpen(unix.SYS_OPENAT, 2), allowOpen(openCall, 1),
		allowValues(unix.SYS_KILL, 0, pid, -pid, 0),
		allowValues(unix.SYS_PRCTL, 0, unix.PR_SET_NAME, unix.PR_GET_NAME),
		allowValues(unix.SYS_IOCTL, 1, fioclex, fionclex, fionbio),
		allowValues(unix.SYS_FCNTL, 1, unix.F_DUPFD, unix.F_DUPFD_CLOEXEC, unix.F_GETFD, unix.F_SETFD, unix.F_GETFL, unix.F_SETFL,
			unix.F_GETLK, unix.F_SETLK, unix.F_SETLKW),
		[]seccomp.Rule{
			{Result: seccomp.Return(0), Calls: slices.Concat(ignoredCalls, olderIgnoredCalls)},
			{Result: seccomp.Return(unix.ENOTSUP), Calls: []uint32{unix.SYS_LISTXATTR, unix.SYS_LLISTXATTR, unix.SYS_FLISTXATTR}},
			{Result: seccomp.Return(unix.ENOTTY), Calls: []uint32{unix.SYS_IOCTL}},
			{Result: seccomp.Return(unix.EPERM), Calls: slices.Concat(refusedCalls, olderRefusedCalls)},
		})
}

// The requests of ioctl that set flags of a descriptor.
const fionbio, fionclex, fioclex = 0x5421, 0x5450, 0x5451

func bits(argument, mask, value uint32) seccomp.Test {
	return seccomp.Test{Argument: argument, Mask: mask, Value: value}
}
