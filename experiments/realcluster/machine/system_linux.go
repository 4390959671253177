package machine

import (
	"context"
	"fmt"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// alarm is a timerfd. The runtime's own timers wake an idle process up to 1 ms late, and a busy one less late. The
// delays would then depend on the load.
type alarm struct {
	file *os.File
	raw  syscall.RawConn
}

func newAlarm(ctx context.Context) (*alarm, error) {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("create a timer: %w", err)
	}
	file := os.NewFile(uintptr(fd), "timer")
	context.AfterFunc(ctx, func() { file.Close() })
	raw, err := file.SyscallConn()
	return &alarm{file, raw}, err
}

// set replaces the alarm with one after d, which is positive. It fails only once the context is done.
func (a *alarm) set(d time.Duration) {
	_ = a.raw.Control(func(fd uintptr) {
		_ = unix.TimerfdSettime(int(fd), 0, &unix.ItimerSpec{Value: unix.NsecToTimespec(int64(d))}, nil)
	})
}

// wait blocks until the alarm expires. It reports false once the context is done.
func (a *alarm) wait() bool {
	var expirations [8]byte
	_, err := a.file.Read(expirations[:])
	return err == nil
}

// InMemory reports whether dir is known to be on a file system without a disk, where a sync does nothing.
func InMemory(dir string) bool {
	var fs unix.Statfs_t
	return unix.Statfs(dir, &fs) == nil && fs.Type == unix.TMPFS_MAGIC
}

// affinity returns the CPUs in the mask of this process, or nil if that is unknown.
func affinity() (cpus []int) {
	var set unix.CPUSet
	_ = unix.SchedGetaffinity(os.Getpid(), &set) // The set then remains empty.
	for cpu := 0; len(cpus) < set.Count(); cpu++ {
		if set.IsSet(cpu) {
			cpus = append(cpus, cpu)
		}
	}
	return cpus
}

// inode returns the number of a file, or 0 if that is unknown.
func inode(file string) uint64 {
	var stat unix.Stat_t
	_ = unix.Stat(file, &stat)
	return stat.Ino
}
