package spec

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSeveralRunsHaveFilesOfTheirOwn(t *testing.T) {
	runs := mustExpand(t, "history=h.jsonl", "data-dir=d")
	seen := map[string]bool{}
	for i := range runs {
		for _, f := range []string{runs[i].History, runs[i].DataDir} {
			if seen[f] {
				t.Errorf("%s is given twice", f)
			}
			seen[f] = true
		}
	}
	one := mustExpand(t, "history=h.jsonl", "data-dir=d", "protocol=2pl", "distribution=uniform")
	if one[0].History != "h.jsonl" || one[0].DataDir != "d" {
		t.Errorf("one run: %q %q", one[0].History, one[0].DataDir)
	}
	if runs[0].History != "h-01-2pl-uniform.jsonl" {
		t.Errorf("got %q", runs[0].History)
	}
}

// An existing history file, which a sweep would not overwrite, could be mistaken for the sweep's
// output. A directory is rejected too, although the runs could write next to it.
func TestStaleHistoryIsRefused(t *testing.T) {
	dir := t.TempDir()
	stale := filepath.Join(dir, "h.jsonl")
	if err := os.WriteFile(stale, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, protocols, want string }{
		{stale, "2pl", ""},
		{stale, "2pl,occ", "history: " + stale + " already exists and would not be updated, because the 2 runs write separate files, starting with " + filepath.Join(dir, "h-01-2pl-uniform.jsonl") + ": want another name"},
		{dir, "2pl,occ", "history: " + dir + " is not a regular file: want a regular file or a new name"},
		{dir + "/", "2pl,occ", "history: " + dir + "/ is not a regular file: want a regular file or a new name"},
		{filepath.Join(dir, "new"), "2pl,occ", ""},
	} {
		s := New()
		if err := errors.Join(s.Set("history", c.name), s.Set("protocol", c.protocols), s.Set("distribution", "uniform")); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		if err := s.CheckFiles(runs); fmt.Sprint(err) != c.want && !(err == nil && c.want == "") {
			t.Errorf("%s, %s: got %v, want %s", c.name, c.protocols, err, c.want)
		}
	}
	if text, err := os.ReadFile(stale); err != nil || string(text) != "old" {
		t.Errorf("the file is %q, %v", text, err)
	}
}

func TestFilesAreTriedBeforehand(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	good := Run{DataDir: filepath.Join(dir, "new", "dir"), History: filepath.Join(dir, "h")}
	if err := CheckOutputFiles(&good); err != nil {
		t.Error(err)
	}
	bad := Run{DataDir: filepath.Join(file, "x")}
	if err := CheckOutputFiles(&bad); err == nil || !strings.HasPrefix(err.Error(), "data-dir: "+bad.DataDir) {
		t.Errorf("a directory below a file: %v", err)
	}
	used := filepath.Join(dir, "used")
	if err := errors.Join(os.Mkdir(used, 0o700), os.WriteFile(filepath.Join(used, "s1-n1.db"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	bad = Run{DataDir: used}
	if err := CheckOutputFiles(&bad); err == nil || !strings.Contains(err.Error(), "contains s1-n1.db from another run") {
		t.Errorf("a directory with another run's files: %v", err)
	}
	for _, name := range []string{dir, os.DevNull} {
		bad = Run{History: name}
		if err := CheckOutputFiles(&bad); err == nil || !strings.Contains(err.Error(), "is not a regular file") {
			t.Errorf("history %s: %v", name, err)
		}
	}
	over := Run{History: file}
	if err := CheckOutputFiles(&over); err != nil {
		t.Errorf("a file that is there: %v", err)
	}
	bad = Run{History: filepath.Join(dir, "nowhere", "h")}
	if err := CheckOutputFiles(&bad); err == nil || !strings.HasPrefix(err.Error(), "history: ") {
		t.Errorf("a file in no directory: %v", err)
	}
}
