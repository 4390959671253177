//go:build linux || darwin

package atomicfile

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// interleave runs other before the given system calls of lock, counted from 0. The calls of
// other itself do not count. Locks belong to open files, so other behaves as a second process.
func interleave(t *testing.T, before map[int]bool, other func()) {
	t.Helper()
	calls, nested, ran := 0, false, 0
	step := func() {
		if nested {
			return
		}
		if calls++; before[calls-1] {
			nested = true
			other()
			nested, ran = false, ran+1
		}
	}
	openFile = func(name string, flag int, perm os.FileMode) (*os.File, error) {
		step()
		return os.OpenFile(name, flag, perm)
	}
	flock = func(fd, how int) error {
		step()
		return syscall.Flock(fd, how)
	}
	t.Cleanup(func() {
		if openFile, flock = os.OpenFile, syscall.Flock; ran != len(before) {
			t.Errorf("the other process ran %d times, want %d", ran, len(before))
		}
	})
}

func TestCleanupBetweenCreateAndLock(t *testing.T) {
	for name, before := range map[string]map[int]bool{
		"before open": {0: true}, "before flock": {1: true}, "in three attempts": {0: true, 2: true, 3: true},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			interleave(t, before, func() { RemoveAbandoned(dir) })
			f, err := Create(filepath.Join(dir, "run"), OwnPart)
			if err != nil {
				t.Fatal(err)
			}
			RemoveAbandoned(dir)
			_, _ = f.Writer().Write([]byte("result"))
			if err := f.Commit(); err != nil {
				t.Fatal(err)
			}
			wantOnly(t, filepath.Join(dir, "run"), "result")
		})
	}
}

// A writer reuses its temporary name, as after CheckWritable. A cleanup that opened the first
// file gets that file's lock, and must not remove the second.
func TestCleanupSparesAReusedName(t *testing.T) {
	name := filepath.Join(t.TempDir(), "run")
	f, err := Create(name, OwnPart)
	if err != nil {
		t.Fatal(err)
	}
	interleave(t, map[int]bool{1: true}, func() {
		f.Discard()
		if f, err = Create(name, OwnPart); err != nil {
			t.Fatal(err)
		}
	})
	RemoveAbandoned(filepath.Dir(name))
	_, _ = f.Writer().Write([]byte("result"))
	if err := f.Commit(); err != nil {
		t.Fatal(err)
	}
	wantOnly(t, name, "result")
}
