package sandbox

import "golang.org/x/sys/unix"

// This architecture also has the older forms of some calls.
const openCall, mkdirCall = unix.SYS_OPEN, unix.SYS_MKDIR

var (
	olderOwnCalls = []uint32{
		unix.SYS_ARCH_PRCTL, unix.SYS_STAT, unix.SYS_LSTAT, unix.SYS_ACCESS, unix.SYS_READLINK, unix.SYS_CREAT, unix.SYS_UNLINK, unix.SYS_RMDIR,
		unix.SYS_RENAME, unix.SYS_DUP2, unix.SYS_PIPE, unix.SYS_POLL, unix.SYS_SELECT, unix.SYS_EPOLL_WAIT, unix.SYS_FORK, unix.SYS_VFORK,
		unix.SYS_GETPGRP, unix.SYS_TIME, unix.SYS_ALARM, unix.SYS_PAUSE,
	}
	olderRefusedCalls = []uint32{openCall, mkdirCall, unix.SYS_SYMLINK, unix.SYS_LINK, unix.SYS_CHOWN}
	olderIgnoredCalls = []uint32{unix.SYS_CHMOD}
)
