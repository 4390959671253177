//go:build amd64 || arm64

package sandbox

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"interleave/internal/base/memlimit"
)

// sampleEvery is the time between two samples. A thread fills at most a few hundred megabytes in it.
const sampleEvery = 100 * time.Millisecond

// watch samples a process group until the descriptor of its leader says that it has exited.
func (s *Sandbox) watch(group, exited int) Excess {
	defer unix.Close(exited)
	for {
		if n, _ := unix.Poll([]unix.PollFd{{Fd: int32(exited), Events: unix.POLLIN}}, int(sampleEvery.Milliseconds())); n > 0 {
			return ""
		}
		if excess := s.sample(group); excess != "" {
			return excess
		}
	}
}

// sample ignores errors, which are those of a process or a file that has just gone.
func (s *Sandbox) sample(group int) Excess {
	var processes []string
	for _, name := range names("/proc") {
		if pid, err := strconv.Atoi(name); err == nil {
			if own, _ := unix.Getpgid(pid); own == group {
				processes = append(processes, "/proc/"+name+"/task/")
			}
		}
	}
	if len(processes) > maxProcesses {
		return Excess(fmt.Sprintf("it has started more than %d processes", maxProcesses))
	}
	threads, memory, files := 0, memlimit.Bytes(0), fileSizes{}
	for _, tasks := range processes {
		if all := names(tasks); len(all) > 0 {
			task := tasks + all[len(all)-1] // The first thread may have exited.
			threads, memory = threads+len(all), memory+memoryOf(task)
			files.addRemoved(task + "/fd/")
		}
	}
	if threads > maxThreads {
		return Excess(fmt.Sprintf("it has started more than %d threads", maxThreads))
	} else if memory > s.Memory {
		return OutOfMemory(s.Memory)
	}
	files.addBelow(s.Scratch)
	for _, size := range files { // order: a sum
		memory += size
	}
	if memory > s.Memory {
		return OutOfMemory(s.Memory) + ", in which its files count"
	}
	return ""
}

func names(dir string) []string {
	f, err := os.Open(dir)
	if err != nil {
		return nil
	}
	defer f.Close()
	all, _ := f.Readdirnames(0)
	return all
}

// memoryOf leaves out the mapped files, such as the runtime's code.
func memoryOf(task string) (sum memlimit.Bytes) {
	status, _ := os.ReadFile(task + "/status")
	for line := range strings.Lines(string(status)) {
		switch name, value, _ := strings.Cut(line, ":"); name {
		case "RssAnon", "RssShmem", "VmSwap", "VmPTE":
			kibibytes, _ := strconv.ParseInt(strings.Trim(value, " \t\nkB"), 10, 64)
			sum += memlimit.Bytes(kibibytes << 10)
		}
	}
	return sum
}

// fileSizes has the space that files take, by inode.
type fileSizes map[uint64]memlimit.Bytes

func (f fileSizes) add(file *syscall.Stat_t) {
	const block, least = 512, 4096 // An empty file costs an inode.
	f[file.Ino] = memlimit.Bytes(max(file.Blocks*block, least))
}

func (f fileSizes) addBelow(dir string) {
	_ = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error {
		if file := new(syscall.Stat_t); syscall.Lstat(path, file) == nil {
			f.add(file)
		}
		return nil
	})
}

// addRemoved adds the open files that no longer have a name.
func (f fileSizes) addRemoved(descriptors string) {
	for _, name := range names(descriptors) {
		if file := new(syscall.Stat_t); syscall.Stat(descriptors+name, file) == nil && file.Nlink == 0 {
			f.add(file)
		}
	}
}
