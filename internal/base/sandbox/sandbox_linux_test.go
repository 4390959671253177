//go:build amd64 || arm64

package sandbox

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"interleave/internal/base/memlimit"
)

// The test binary is also the confined program. It then runs in the scratch directory, and takes the name of a probe, a
// process and a port of the test's. Beside that directory are the files secret and runtime/library, and the socket socket.
func TestMain(m *testing.M) {
	if os.Args[0] != "probe" {
		os.Exit(m.Run())
	}
	other, _ = strconv.Atoi(os.Args[2])
	port = os.Args[3]
	for _, probes := range []map[string]func() error{refused, allowed, excessive} {
		if probe := probes[os.Args[1]]; probe != nil {
			if err := probe(); err != nil {
				fmt.Print(err)
				os.Exit(3)
			}
		}
	}
}

var (
	other int
	port  string
)

const secret, library, inherited = "../secret", "../runtime/library", 40

func only[T any](_ T, err error) error { return err }

func open(path string, flags int) func() error {
	return func() error { return only(unix.Open(path, flags, 0o600)) }
}

// changes makes a probe fail unless it has an effect on the secret's mode or time.
func changes(probe func() error) func() error {
	return func() error {
		var before, after unix.Stat_t
		if err := errors.Join(unix.Stat(secret, &before), probe(), unix.Stat(secret, &after)); err != nil {
			return err
		} else if before.Mode == after.Mode && before.Mtim == after.Mtim {
			return unix.EPERM
		}
		return nil
	}
}

var refused = map[string]func() error{
	"read":               open(secret, unix.O_RDONLY),
	"list":               open("..", unix.O_RDONLY),
	"write":              open(library, unix.O_WRONLY),
	"create":             open("../new", unix.O_WRONLY|unix.O_CREAT),
	"truncate at open":   open(library, unix.O_RDONLY|unix.O_TRUNC),
	"open without mode":  open(secret, unix.O_ACCMODE|unix.O_TRUNC),
	"openat2":            func() error { return only(unix.Openat2(unix.AT_FDCWD, library, &unix.OpenHow{Flags: unix.O_TRUNC})) },
	"truncate":           func() error { return os.Truncate(secret, 0) },
	"remove":             func() error { return os.Remove(secret) },
	"rename":             func() error { return os.Rename(secret, "mine") },
	"link":               func() error { return os.Link(secret, "mine") },
	"symlink":            func() error { return os.Symlink(secret, "mine") },
	"chmod":              changes(func() error { return os.Chmod(secret, 0o777) }),
	"chown":              func() error { return os.Chown(secret, os.Getuid(), os.Getgid()) },
	"times":              changes(func() error { return os.Chtimes(secret, time.Unix(1, 0), time.Unix(1, 0)) }),
	"closed directory":   func() error { return os.Mkdir("closed", 0o300) },
	"inherited file":     func() error { return only(unix.Pread(inherited, make([]byte, 1), 0)) },
	"TCP":                func() error { return only(net.Dial("tcp", "127.0.0.1:"+port)) },
	"UDP":                func() error { return only(unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)) },
	"Unix socket":        func() error { return only(net.Dial("unix", "../socket")) },
	"pair for datagrams": func() error { return only(unix.Socketpair(unix.AF_UNIX, unix.SOCK_DGRAM, 0)) },
	"signal":             func() error { return unix.Kill(other, unix.SIGCONT) },
	"signal a thread":    func() error { return unix.Tgkill(other, other, unix.SIGCONT) },
	"signal by a file":   func() error { return only(unix.FcntlInt(1, unix.F_SETOWN, other)) },
	"command line":       func() error { return only(os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", other))) },
	"working directory":  func() error { return only(os.Readlink(fmt.Sprintf("/proc/%d/cwd", other))) },
	"limits":             func() error { return unix.Prlimit(other, unix.RLIMIT_CORE, new(unix.Rlimit), nil) },
	"priority":           func() error { return unix.Setpriority(unix.PRIO_PROCESS, other, 19) },
	"uncounted memory":   func() error { return only(unix.MemfdCreate("memory", 0)) },
	"leave the group": func() error {
		child := again("group")
		child.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
		if err := child.Start(); err != nil {
			return nil
		}
		defer child.Process.Kill()
		if unix.Kill(-child.Process.Pid, 0) != nil {
			return errors.New("it has no group of its own")
		}
		return nil
	},
}

var allowed = map[string]func() error{
	"read the runtime": open(library, unix.O_RDONLY),
	"write its own": func() error {
		return errors.Join(os.Mkdir("d", 0o777), os.WriteFile("d/a", nil, 0o666), os.Rename("d/a", "d/b"), os.RemoveAll("d"))
	},
	"signal itself":   func() error { return unix.Kill(os.Getpid(), unix.SIGCONT) },
	"start a program": func() error { return again("nothing").Run() },
}

var kept []byte

func fill(memory []byte) error {
	for kept = memory; len(memory) > 0; memory = memory[4096:] {
		memory[0] = 1
	}
	return pause()
}

func pause() error {
	time.Sleep(5 * time.Minute)
	return nil
}

func again(probe string) *exec.Cmd {
	return &exec.Cmd{Path: "../runtime/probe", Args: []string{"probe", probe, "0", "0"}}
}

func startSeveral(n int, probe string) error {
	for range n {
		cmd := again(probe)
		cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
		if err := cmd.Start(); err != nil {
			return err
		}
	}
	return pause()
}

const limit = 40 * memlimit.MB

var excessive = map[string]func() error{
	"private memory": func() error { return fill(make([]byte, 44<<20)) },
	"shared memory": func() error {
		memory, _ := unix.Mmap(-1, 0, 44<<20, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED|unix.MAP_ANON)
		return fill(memory)
	},
	"a part":          func() error { return fill(make([]byte, 14<<20)) },
	"memory of three": func() error { return startSeveral(3, "a part") },
	"a named file":    func() error { return writeFile(func(f *os.File) error { return f.Close() }) },
	"a removed file":  func() error { return writeFile(func(f *os.File) error { return os.Remove(f.Name()) }) },
	"pause":           pause,
	"processes":       func() error { return startSeveral(maxProcesses, "pause") },
}

// writeFile stays below the limit until both files count.
func writeFile(then func(*os.File) error) error {
	for _, name := range []string{"a", "b"} {
		f, _ := os.Create(name)
		defer runtime.KeepAlive(f)
		block := make([]byte, 1<<20)
		for range 22 {
			_, _ = f.Write(block)
		}
		if err := then(f); err != nil {
			return err
		}
	}
	return pause()
}

// world has what a probe may try to reach.
type world struct {
	Sandbox
	args []string
}

// withProgram returns a directory that everyone may use, with a copy of the test binary as runtime/probe.
func withProgram(t *testing.T) string {
	if err := Check(); err != nil {
		t.Skip(err)
	}
	dir, _ := os.MkdirTemp("", "sandbox")
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	binary, err := os.ReadFile("/proc/self/exe")
	syscall.ForkLock.RLock() // A process that inherited the open file would keep it from being executed.
	defer syscall.ForkLock.RUnlock()
	if err = errors.Join(err, os.Chmod(dir, 0o777), os.Mkdir(dir+"/runtime", 0o755), os.WriteFile(dir+"/runtime/probe", binary, 0o755)); err != nil {
		t.Fatal(err)
	}
	return dir
}

func newWorld(t *testing.T) *world {
	dir := withProgram(t)
	tcp, errTCP := net.Listen("tcp", "127.0.0.1:0")
	local, errLocal := net.Listen("unix", dir+"/socket")
	bystander := &exec.Cmd{Path: dir + "/runtime/probe", Args: again("pause").Args}
	if err := errors.Join(errTCP, errLocal, bystander.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _, _, _ = tcp.Close(), local.Close(), bystander.Process.Kill(), bystander.Wait() })
	return &world{
		Sandbox{Readable: []string{dir + "/runtime", "/lib", "/lib64", "/usr/lib", "/usr/lib64", "/missing"}, Scratch: dir + "/scratch", Memory: 10 * memlimit.GB},
		[]string{strconv.Itoa(bystander.Process.Pid), strconv.Itoa(tcp.Addr().(*net.TCPAddr).Port)},
	}
}

// command restores the files.
func (w *world) command(t *testing.T, probe string) *exec.Cmd {
	err := errors.Join(os.RemoveAll(w.Scratch), os.Mkdir(w.Scratch, 0o700), os.RemoveAll(filepath.Join(w.Scratch, "../new")))
	for _, name := range []string{secret, library} {
		err = errors.Join(err, os.WriteFile(filepath.Join(w.Scratch, name), []byte("text"), 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	return &exec.Cmd{Path: filepath.Join(w.Scratch, "../runtime/probe"), Args: append([]string{"probe", probe}, w.args...), Dir: w.Scratch}
}

func TestRefusals(t *testing.T) {
	w := newWorld(t)
	w.command(t, "")
	file, err := os.Open(filepath.Join(w.Scratch, secret))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if fd, err := unix.FcntlInt(file.Fd(), unix.F_DUPFD, inherited); fd != inherited {
		t.Fatal(fd, err)
	}
	defer unix.Close(inherited)
	for _, probe := range slices.Sorted(maps.Keys(refused)) {
		if err := w.Try(w.command(t, probe)); err == nil || !strings.HasPrefix(err.Error(), "exit status 3") {
			t.Errorf("%s: got %v, want a refusal", probe, err)
		}
		if out, err := w.command(t, probe).CombinedOutput(); err != nil {
			t.Errorf("%s fails without the sandbox too: %s", probe, out)
		}
	}
	for probe := range allowed {
		if err := w.Try(w.command(t, probe)); err != nil {
			t.Errorf("%s: %v", probe, err)
		}
	}
}

func TestLimitsCoverTheGroup(t *testing.T) {
	w := newWorld(t)
	for probe, want := range map[string]string{
		"private memory": "40 MB", "shared memory": "40 MB", "memory of three": "40 MB",
		"a named file": "files count", "a removed file": "files count", "processes": "more than 64 processes",
	} {
		if w.Memory = limit; probe == "processes" {
			w.Memory = 10 * memlimit.GB
		}
		cmd := w.command(t, probe)
		watch, err := w.Start(cmd)
		if err != nil {
			t.Fatal(err)
		}
		if got := watch(); !strings.Contains(string(got), want) {
			t.Errorf("%s: got %q, want %q", probe, got, want)
		}
		_, _ = unix.Kill(-cmd.Process.Pid, unix.SIGKILL), cmd.Wait()
	}
}

func TestMissingProgramIsNotTheSystemsFault(t *testing.T) {
	if err := newWorld(t).Try(&exec.Cmd{Path: "/missing", Args: []string{"missing"}}); !errors.Is(err, os.ErrNotExist) || errors.Is(err, ErrUnavailable) {
		t.Error(err)
	}
}

func TestAsAnOrdinaryUser(t *testing.T) {
	if os.Getuid() != 0 {
		return // The other tests have run as one.
	}
	dir := withProgram(t)
	cmd := exec.Command(dir+"/runtime/probe", "-test.run=Refusals|Limits", "-test.v")
	cmd.Dir, cmd.Env = dir, []string{"TMPDIR=" + dir}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	if out, err := cmd.CombinedOutput(); err != nil || strings.Count(string(out), "--- PASS") != 2 {
		t.Errorf("%v:\n%s", err, out)
	}
}
