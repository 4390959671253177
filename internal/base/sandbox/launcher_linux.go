//go:build amd64 || arm64

package sandbox

import (
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"syscall"

	"github.com/landlock-lsm/go-landlock/landlock"
	"golang.org/x/sys/unix"

	"interleave/internal/base/seccomp"
)

// launcherName is the first argument of a copy of this executable that restricts itself, and then becomes a program. Go can
// run no code between fork and exec.
//
// The other arguments are a descriptor, the scratch directory, the readable paths, "--", and the program's path and arguments.
// The descriptor receives the number of the error if exec fails, or the text of an earlier error.
const launcherName = "simulate-sandbox"

// The launcher runs here, before most packages are initialized, and on the main thread.
func init() {
	if len(os.Args) == 0 || os.Args[0] != launcherName {
		return
	}
	descriptor, _ := strconv.Atoi(os.Args[1]) // Start has written it.
	end, failures := slices.Index(os.Args, "--"), os.NewFile(uintptr(descriptor), "failures")
	s := Sandbox{Scratch: os.Args[2], Readable: os.Args[3:end]}
	if err := s.enter(uint(descriptor)); err != nil {
		fmt.Fprint(failures, err)
	} else if errno, ok := errors.AsType[syscall.Errno](syscall.Exec(os.Args[end+1], os.Args[end+2:], os.Environ())); ok {
		fmt.Fprint(failures, int(errno))
	}
	syscall.Exit(1)
}

// enter restricts this process. Its program inherits only the descriptors below firstClosed.
func (s *Sandbox) enter(firstClosed uint) error {
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0) // If the machine runs out of memory, it is killed first.
	for _, step := range []struct {
		name string
		take func() error
	}{
		{"Landlock", s.restrictPaths},
		{"close_range", func() error { return unix.CloseRange(firstClosed, math.MaxInt32, unix.CLOSE_RANGE_CLOEXEC) }},
		{"setrlimit", func() error { return unix.Setrlimit(unix.RLIMIT_CORE, new(unix.Rlimit)) }},
		{"capset", dropCapabilities},
		{"seccomp", func() error { return seccomp.Install(rules(os.Getpid()), seccomp.Return(unix.ENOSYS)) }},
	} {
		if err := step.take(); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
	}
	return nil
}

func (s *Sandbox) restrictPaths() error {
	rules := []landlock.Rule{landlock.RWFiles(os.DevNull), landlock.RWDirs(s.Scratch).IgnoreIfMissing()}
	for _, path := range s.Readable {
		if info, err := os.Stat(path); err == nil && info.IsDir() {
			rules = append(rules, landlock.RODirs(path))
		} else if err == nil {
			rules = append(rules, landlock.ROFiles(path))
		}
	}
	return landlock.V1.RestrictPaths(rules...)
}

// dropCapabilities leaves root only the right to ignore the modes of what Landlock lets it read, such as a virtual environment
// in another user's home. Without new privileges, exec restores no others.
func dropCapabilities() error {
	header, sets := unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, [2]unix.CapUserData{}
	if err := unix.Capget(&header, &sets[0]); err != nil {
		return err
	}
	kept := sets[0].Permitted & (1 << unix.CAP_DAC_READ_SEARCH)
	sets = [2]unix.CapUserData{{Effective: kept, Permitted: kept}}
	return unix.Capset(&header, &sets[0])
}
