package platform

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/windows"

	"interleave/internal/base/atomicfile"
)

const executableSuffix = ".exe"

// install copies the program, because a symbolic link needs a privilege, and a hard link
// to a running program cannot be removed.
func install(program, path string) error {
	data, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o700)
}

// Symlink creates a symbolic link, or skips the test if this account cannot.
func Symlink(t testing.TB, target, name string) {
	t.Helper()
	errCreate := os.Symlink(target, name)
	_, errRead := os.Readlink(name) // Wine reports success and creates nothing.
	if err := cmp.Or(errCreate, errRead); err != nil {
		t.Skip("symbolic links are not available, as on Windows without Developer Mode:", err)
	}
}

// WantBlocked requires that op fails while the file at path is open, with an error that names it. It returns that
// error.
func WantBlocked(t testing.TB, path string, op func() error) error {
	t.Helper()
	defer func(old time.Duration) { atomicfile.Patience = old }(atomicfile.Patience)
	atomicfile.Patience = 0
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	err = op()
	if text := fmt.Sprint(err); !strings.Contains(text, path+": ") || !strings.Contains(text, atomicfile.ErrBlocked.Error()) {
		t.Errorf("while %s is open, the error is %v", path, err)
	}
	return err
}

// Neutral removes from text what differs between Windows and Unix: the path separator, the name
// of the null device, and the errors for a bad path, which also depend on the system's language.
func Neutral(text string) string {
	for _, message := range []string{
		"no such file or directory", "not a directory", "is a directory",
		windows.ERROR_FILE_NOT_FOUND.Error(), windows.ERROR_PATH_NOT_FOUND.Error(), windows.ERROR_INVALID_FUNCTION.Error(),
	} {
		text = strings.ReplaceAll(text, message, "(bad path)")
	}
	text = strings.NewReplacer(`\`, "/", "/dev/null", os.DevNull).Replace(text)
	return quotedPath.ReplaceAllString(text, " $1")
}

// quotedPath matches a path in a printed command, where its backslashes need quotes.
var quotedPath = regexp.MustCompile(` ['"]([^\s'"]*/[^'"\n]*)['"]`)

// ownConsoleVariable tells a process that Interruptible has prepared it.
const ownConsoleVariable = "INTERLEAVE_TEST_OWN_CONSOLE"

// Interruptible prepares cmd, which must run the test binary, for [Interrupt]. Ctrl-C reaches
// every process of a console, so cmd gets a hidden console of its own.
func Interruptible(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW}
	cmd.Env = append(cmd.Environ(), ownConsoleVariable+"=1")
}

// Interrupt presses Ctrl-C in the console of p, whatever the signal. Only a process of that
// console can do so, and p is therefore asked through an event.
func Interrupt(p *os.Process, _ os.Signal) error {
	event, err := windows.OpenEvent(windows.EVENT_MODIFY_STATE, false, eventName(p.Pid))
	if err == windows.ERROR_FILE_NOT_FOUND {
		return os.ErrProcessDone
	}
	if err != nil {
		return err
	}
	defer windows.CloseHandle(event)
	return windows.SetEvent(event)
}

func eventName(pid int) *uint16 {
	return windows.StringToUTF16Ptr(fmt.Sprint("interleave-test-interrupt-", pid))
}

func init() {
	if os.Getenv(ownConsoleVariable) == "" {
		return
	}
	// A process inherits whether Ctrl-C is ignored, as it is under some CI runners.
	_, _, _ = windows.NewLazySystemDLL("kernel32.dll").NewProc("SetConsoleCtrlHandler").Call(0, 0)
	event, err := windows.CreateEvent(nil, 0, 0, eventName(os.Getpid()))
	if err != nil {
		panic(err)
	}
	go func() {
		for {
			_, err := windows.WaitForSingleObject(event, windows.INFINITE)
			if err := cmp.Or(err, windows.GenerateConsoleCtrlEvent(windows.CTRL_C_EVENT, 0)); err != nil {
				panic(err)
			}
		}
	}()
}
