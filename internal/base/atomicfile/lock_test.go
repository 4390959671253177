package atomicfile

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantOnly(t *testing.T, name, text string) {
	t.Helper()
	files, _ := os.ReadDir(filepath.Dir(name))
	if got, err := os.ReadFile(name); string(got) != text || len(files) != 1 {
		t.Errorf("read %q (%v) from a directory with %v, want only %q", got, err, files, text)
	}
}

// written returns a file with the text "old", which is alone in its directory.
func written(t *testing.T) string {
	name := filepath.Join(t.TempDir(), "data.csv")
	must(t, Write(name, OwnPart, "old"))
	return name
}

func TestLockExcludesOnlyLocks(t *testing.T) {
	name := written(t)
	for _, path := range []string{name, filepath.Dir(name)} {
		held, err := TryLock(path)
		must(t, err)
		if _, err := TryLock(path); !errors.Is(err, ErrLocked) {
			t.Errorf("the second lock of %s has the error %v", path, err)
		}
		must(t, os.WriteFile(name, []byte("in place"), 0o666))
		must(t, Write(name, OwnPart, "replaced"))
		must(t, held.Close())
		wantOnly(t, name, "replaced")
	}
}

func TestLockPreventsLostUpdates(t *testing.T) {
	const writers = 12
	name := written(t)
	var all sync.WaitGroup
	for i := range writers {
		all.Go(func() {
			held := Lock(filepath.Dir(name))
			defer held.Close()
			text, err := os.ReadFile(name)
			if err := errors.Join(err, Write(name, fmt.Sprint(i), string(text)+"+")); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	wantOnly(t, name, "old"+strings.Repeat("+", writers))
}

func TestKilledProcessLeavesNothing(t *testing.T) {
	const variable = "ATOMICFILE_TEST_DIR"
	if dir := os.Getenv(variable); dir != "" {
		var claim Claim
		must(t, claim.Acquire(dir, "a", "x"))
		defer claim.Release()
		scratch, err := Scratch(dir)
		must(t, err)
		defer scratch.Close()
		fmt.Println("ready")
		_, _ = io.ReadAll(os.Stdin)
		return
	}
	name := written(t)
	dir := filepath.Dir(name)
	t.Setenv(variable, dir)
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run="+t.Name())
	_, errIn := child.StdinPipe()
	out, errOut := child.StdoutPipe()
	must(t, errors.Join(errIn, errOut, child.Start()))
	_, err := bufio.NewReader(out).ReadString('\n')
	must(t, err)
	var claim Claim
	if claim.Acquire(dir, "b", "x") == nil {
		t.Error("the claim of a running process was ignored")
	}
	must(t, child.Process.Kill())
	_ = child.Wait() // It was killed.
	must(t, claim.Acquire(dir, "b", "x"))
	claim.Release()
	wantOnly(t, name, "old")
}

func TestInterruptRemovesOpenFiles(t *testing.T) {
	name := written(t)
	dir := name + "-traces"
	must(t, MakeUnfinished(dir, func(path string) error { return os.Mkdir(path, 0o700) }))
	defer Finish(dir)
	for _, path := range []string{name, filepath.Join(dir, "trace")} {
		f, err := Create(path, OwnPart)
		must(t, err)
		defer f.Discard()
	}
	DiscardUnfinished()
	unfinished.ended = false
	wantOnly(t, name, "old")
}
