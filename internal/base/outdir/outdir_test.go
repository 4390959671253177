package outdir

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func put(t *testing.T, name, text string) {
	t.Helper()
	must(t, os.WriteFile(name, []byte(text), 0o666))
}

// wantTree compares the working directory, without its records, with a list of NAME=TEXT, or NAME@ for a link.
func wantTree(t *testing.T, want string) {
	t.Helper()
	var got []string
	must(t, fs.WalkDir(os.DirFS("."), ".", func(name string, e fs.DirEntry, err error) error {
		switch text, _ := os.ReadFile(name); {
		case err != nil, e.IsDir(), e.Name() == RecordFile:
		case e.Type() == fs.ModeSymlink:
			got = append(got, name+"@")
		default:
			got = append(got, name+"="+string(text))
		}
		return err
	}))
	if strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestOnlyUneditedOutputsAreReplaced(t *testing.T) {
	for _, write := range []func(log *strings.Builder, text string) error{
		func(log *strings.Builder, text string) error { return WriteFile("a", log, text) },
		func(log *strings.Builder, text string) error { return Write(".", log, map[string]string{"a": text}) },
	} {
		t.Chdir(t.TempDir())
		for _, step := range []struct{ edit, text, tree, note string }{
			{"-", "1", "a=1", ""},
			{"-", "2", "a=2", ""},
			{"", "3", "a=3", ""},
			{"4", "4", "a=4", ""},
			{"x", "5", "a=5 previous/edited/a=x", "edited"},
			{"x", "6", "a=6 previous/edited/a=x", ""},
			{"y", "7", "a=7 previous/edited/a=x previous/edited-2/a=y", "edited-2"},
		} {
			if step.edit != "-" {
				put(t, "a", step.edit)
			}
			var log strings.Builder
			must(t, write(&log, step.text))
			wantTree(t, step.tree)
			if step.note != "" {
				step.note = "simulate: note: moved your a to " + filepath.Join(Previous, step.note) + "\n"
			}
			if log.String() != step.note {
				t.Errorf("got the note %q, want %q", &log, step.note)
			}
		}
	}
}

func TestSingleFileSparesThoseOfADirectory(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, Write(".", nil, map[string]string{"spec": "1"}))
	must(t, WriteFile("spec", nil, "2"))
	wantTree(t, "previous/edited/spec=1 spec=2")
}

func TestRemovalFollowsTheRule(t *testing.T) {
	t.Chdir(t.TempDir())
	d := Open(".", nil)
	defer d.Close()
	must(t, d.Write(map[string]string{"ours": "1", "sub/edited": "2"}))
	put(t, "sub/edited", "x")
	put(t, "theirs", "y")
	must(t, d.Remove("ours", "sub/edited", "theirs", "missing"))
	d.Close()
	wantTree(t, "previous/edited/sub/edited=x previous/edited/theirs=y")
	if Exists(".", RecordFile) {
		t.Error("an empty record is left")
	}
}

func TestLostOrEditedRecordLosesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, WriteFile("a", nil, "1"))
	put(t, RecordFile, "notes")
	must(t, WriteFile("a", nil, "2"))
	must(t, WriteFile("a", nil, "3"))
	wantTree(t, "a=3 previous/edited/a=1")
	if text, _ := os.ReadFile("previous/edited/" + RecordFile); string(text) != "notes" {
		t.Errorf("the edited record has become %q", text)
	}
}

func TestNothingIsReplacedWithoutACopy(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a", "x")
	put(t, Previous, "y")
	if err := WriteFile("a", nil, "1"); !strings.Contains(fmt.Sprint(err), "cannot preserve a") {
		t.Errorf("got %v", err)
	}
	wantTree(t, "a=x previous=y")
}

func TestLinks(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("links need a privilege")
	}
	t.Chdir(t.TempDir())
	must(t, os.Mkdir("far", 0o777))
	must(t, os.Mkdir("out", 0o777))
	put(t, "far/a", "x")
	put(t, "far/b", "y")
	must(t, os.Symlink("far/a", "link"))
	for _, text := range []string{"1", "2"} {
		must(t, WriteFile("link", nil, text))
	}
	for range 2 { // The link in the archive is no copy.
		target, _ := filepath.Abs("far/b")
		_ = os.Remove("out/b")
		must(t, os.Symlink(target, "out/b"))
		must(t, Write("out", nil, map[string]string{"b": "3"}))
	}
	must(t, os.Link("far/b", "hard"))
	must(t, WriteFile("hard", nil, "4"))
	wantTree(t, "far/a=2 far/b=y far/previous/edited/a=x hard=4 link@ out/b=3 out/previous/edited/b@ out/previous/edited-2/b@ previous/edited/hard=y")
}

func TestConcurrentWritersKeepOneCopy(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a", "x")
	var writers sync.WaitGroup
	for i := range 8 {
		writers.Go(func() {
			f, err := Create("a", fmt.Sprint(i))
			if err == nil {
				fmt.Fprint(f.Writer(), i)
				err = f.Commit(nil)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	writers.Wait()
	must(t, WriteFile("a", nil, "last"))
	wantTree(t, "a=last previous/edited/a=x")
}

func TestDiscardedFileMovesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a", "x")
	f, err := Create("a", "part")
	must(t, err)
	fmt.Fprint(f.Writer(), "half")
	f.Discard()
	wantTree(t, "a=x")
}

func TestFileInADirectoryThatAScriptHasLocked(t *testing.T) {
	dir := t.TempDir()
	defer Open(dir, nil).Close()
	defer func(usual time.Duration) { lockPatience = usual }(lockPatience)
	lockPatience = time.Millisecond
	if err := WriteFile(filepath.Join(dir, "h.jsonl"), nil, "text"); err != nil || !Exists(dir, "h.jsonl") {
		t.Error(err)
	}
}
