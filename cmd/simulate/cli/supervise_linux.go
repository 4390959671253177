package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"syscall"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/memlimit"
	"interleave/sim/pool"
)

const (
	// stderrVariable is the environment variable that gives a supervised process the file descriptor of the real
	// standard error.
	stderrVariable = "SIMULATE_SUPERVISED_STDERR"
	// limitLine is the format of the line that tells the supervisor how much memory is available at startup.
	limitLine = "limit %q %d\n"
	// unfinishedLine is the format of the line that tells the supervisor whether a path is still being written.
	unfinishedLine = "unfinished %q %t\n"
)

// supervisor is the pipe to the supervisor, or nil if the process is not supervised. It is file
// descriptor 2, to which the Go runtime writes its crash reports.
var supervisor *os.File

// supervise runs the command in a child process if ulimit bounds its memory, and exits with the child's status.
// Polling the heap is not enough under such a limit, because a single large allocation can exceed the limit
// between two polls. supervise returns only in the process that is to run the command.
func supervise() {
	if fd, err := strconv.Atoi(os.Getenv(stderrVariable)); err == nil {
		_ = os.Unsetenv(stderrVariable)
		syscall.CloseOnExec(fd)
		supervisor = new(*os.Stderr)
		*os.Stderr = *os.NewFile(uintptr(fd), os.Stderr.Name()) // Loggers have copied the pointer.
		atomicfile.Observe = tellSupervisor
		limit := memlimit.Tightest()
		fmt.Fprintf(supervisor, limitLine, limit.Source, limit.Available())
		return
	}
	if memlimit.PerProcess().Source == "" {
		return
	}
	exe, err := os.Executable()
	if err != nil {
		return
	}
	runtime.LockOSThread() // The child is killed when the thread that started it exits.
	defer runtime.UnlockOSThread()
	// Unless this variable is set at startup, glibc reserves 64 MiB of address space for each thread.
	if _, set := os.LookupEnv("MALLOC_ARENA_MAX"); !set {
		_ = syscall.Exec(exe, os.Args, append(os.Environ(), "MALLOC_ARENA_MAX=1"))
	}
	child, stderr, err := startSupervised(exe)
	if err != nil {
		return // The command also works without a supervisor.
	}
	forwardSignals(child.Process)
	limit, exhausted := relay(stderr, os.Stderr)
	if exhausted {
		_ = child.Process.Kill() // Printing the stacks of thousands of goroutines would take a long time.
		_ = child.Wait()
		exitWithBadInput(os.Stderr, pool.OutOfMemory(limit))
	}
	_ = child.Wait() // Its exit status is forwarded below.
	if status, ok := child.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		os.Exit(128 + int(status.Signal()))
	}
	os.Exit(child.ProcessState.ExitCode())
}

func startSupervised(exe string) (*exec.Cmd, io.Reader, error) {
	// Cmd.ExtraFiles is not used, because it would replace an inherited /dev/fd/3.
	fd, err := syscall.Dup(syscall.Stderr)
	if err != nil {
		return nil, nil, err
	}
	defer syscall.Close(fd)
	child := &exec.Cmd{
		Path: exe, Args: os.Args, Stdin: os.Stdin, Stdout: os.Stdout,
		Env:         append(os.Environ(), stderrVariable+"="+strconv.Itoa(fd)),
		SysProcAttr: &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL},
	}
	stderr, err := child.StderrPipe()
	if err != nil {
		return nil, nil, err
	}
	return child, stderr, child.Start()
}

func forwardSignals(to *os.Process) {
	signals := make(chan os.Signal, 4)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT)
	go func() {
		for s := range signals {
			_ = to.Signal(s) // The child may have exited.
		}
	}()
}

// relay copies the output of the child's Go runtime until it ends or reports a failed allocation, in which case
// exhausted is true. It also records the child's unfinished files, so that this process can remove them.
func relay(from io.Reader, to io.Writer) (limit memlimit.Limit, exhausted bool) {
	for lines := bufio.NewReader(from); ; {
		line, readErr := lines.ReadString('\n')
		if pool.AllocationFailed(line) {
			return limit, true
		}
		if _, err := fmt.Sscanf(line, limitLine, &limit.Source, &limit.Free); err == nil {
			continue
		}
		var path string
		var open bool
		switch _, err := fmt.Sscanf(line, unfinishedLine, &path, &open); {
		case err == nil && open:
			_ = atomicfile.MakeUnfinished(path, func(string) error { return nil })
		case err == nil:
			atomicfile.Finish(path)
		default:
			_, _ = io.WriteString(to, line)
		}
		if readErr != nil {
			return limit, false
		}
	}
}

// tellSupervisor says whether path must be removed if this process runs out of memory.
func tellSupervisor(path string, unfinished bool) {
	fmt.Fprintf(supervisor, unfinishedLine, path, unfinished)
}
