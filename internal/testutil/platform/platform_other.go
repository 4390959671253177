//go:build !windows

package platform

import (
	"os"
	"os/exec"
	"testing"
)

const executableSuffix = ""

func install(program, path string) error { return os.Symlink(program, path) }

// Symlink creates a symbolic link.
func Symlink(t testing.TB, target, name string) {
	t.Helper()
	if err := os.Symlink(target, name); err != nil {
		t.Fatal(err)
	}
}

// Neutral returns text unchanged, because tests expect the paths and system errors of Unix.
func Neutral(text string) string { return text }

// Interruptible prepares cmd for [Interrupt], which only Windows needs.
func Interruptible(*exec.Cmd) {}

// Interrupt sends the signal to p.
func Interrupt(p *os.Process, s os.Signal) error { return p.Signal(s) }
