package console

import (
	"os"
	"os/exec"
	"syscall"
	"testing"

	"golang.org/x/sys/windows"
)

func TestEscapesAreEnabledOrLeftOut(t *testing.T) {
	const hasConsole = "CONSOLE_TEST_CHILD"
	if os.Getenv(hasConsole) == "" { // The test changes a console, so it repeats itself with a hidden one of its own.
		t.Setenv(hasConsole, "1")
		child := exec.Command(os.Args[0], "-test.run="+t.Name())
		child.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW}
		if out, err := child.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	screen, err := os.OpenFile("CONOUT$", os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer screen.Close()
	const classic = windows.ENABLE_PROCESSED_OUTPUT | windows.ENABLE_WRAP_AT_EOL_OUTPUT
	expect := func(name string, w *os.File, term string, want bool, wantMode uint32) {
		t.Helper()
		handle := windows.Handle(screen.Fd())
		if err := windows.SetConsoleMode(handle, classic); err != nil {
			t.Fatal(err)
		}
		got := EnableEscapes(w, func(string) string { return term })
		var mode uint32
		if err := windows.GetConsoleMode(handle, &mode); err != nil || got != want || mode != wantMode {
			t.Errorf("%s: got %t and mode %#x, want %t and %#x (%v)", name, got, mode, want, wantMode, err)
		}
	}
	expect("classic console", screen, "", true, classic|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING)
	expect("dumb terminal", screen, "dumb", false, classic)
	expect("pipe", os.Stderr, "", false, classic)
	setConsoleMode = func(windows.Handle, uint32) error { return windows.ERROR_INVALID_PARAMETER }
	expect("legacy console", screen, "", false, classic)
}
