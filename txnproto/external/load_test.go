package external

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/exit"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

func TestDeclarations(t *testing.T) {
	s := loadChild(t, writeChild(t, greeting+"; isolation snapshot; versions by-commit; reads final; writes deferrable; method scan;"+
		"param max_Wait int 3 0 10; param share float 5e-1 0 1; param eager bool false; param victim choice old old young; ready"))
	p := s.protocol()
	if p.Promise != "snapshot" || p.Draws != txnproto.DrawsBegin|txnproto.DrawsCommit || !p.DropReadOnly || p.Writes != txnproto.WritesDeferrable {
		t.Errorf("got %+v", p)
	}
	if f := protofile.Named(p.Name); !f.Scans || f.Recovers || len(f.Sources) != 0 {
		t.Errorf("got %+v, want a compiled program that only scans", f)
	}
	if _, ok := registry.Extended(registry.Protocol, p.Name); !ok {
		t.Error("the protocol counts as built in")
	}
	controltest.NewDriver(controltest.Config{Protocol: p, Shards: 1, Params: map[string]string{"max-wait": "7", "victim": "young"}})
	if want := " max_Wait 7 share 0.5 eager false victim young\n"; !strings.HasSuffix(s.log(), want) {
		t.Errorf("the child got %q, want %q", s.log(), want)
	}
	if got := load(t, "latches install").protocol().Latches; p.Latches != nil || *got != (txnproto.Latches{Install: true}) {
		t.Errorf("got the latches %v by default, and %v for install", p.Latches, got)
	}
	if load(t, "reads validated").protocol().DropReadOnly {
		t.Error("a read-only participant of OCC must stay prepared")
	}
}

func TestBadStarts(t *testing.T) {
	for start, want := range map[string]string{
		"Hello":                  `it wrote "Hello" to standard output`,
		"interleave 2":           `understands only "interleave 1"`,
		"EXIT":                   "exit status 3",
		"; isolation strong":     `isolation: isolation level "strong": want one of`,
		"; reads fast":           `reads: "fast" is not allowed: want one of asked, final, locked, validated`,
		"; colour red":           "colour: it is not a declaration",
		"; param a=b int 1 0 2":  `the name "a=b" is not allowed`,
		"; param a int 1":        "want the lowest and the highest value",
		"; param a int 9 0 2":    "a: default",
		"; param a choice x y z": "a: default",
		"; reason constraint no": "only the simulator",
		"; reason late":          "has no definition",
		"; source ../secret":     "want a path below",
		"; module ../a.py b.py":  "want a relative name",
		"; data .":               "not a regular file",
		"; source missing.txt":   "missing.txt",

		"; param a bool true; param a bool true": "a is declared twice",
	} {
		if strings.HasPrefix(start, ";") {
			start = greeting + start + "; ready"
		}
		if _, err := Load([]string{writeChild(t, start)}, nil); !errors.As(err, new(exit.InputError)) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want bad input with %q", start, err, want)
		}
	}
}

func TestFilesThatCannotRun(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	for path, want := range map[string]string{
		writeFile(t, dir, "a.py", ""):          "needs Python 3.9 or later",
		writeFile(t, dir, "B.java", ""):        "needs a JDK",
		writeFile(t, dir, "c.cpp", ""):         "must be built first: run c++",
		filepath.Join(dir, "c"):                "does not exist yet: build it with c++",
		writeFile(t, dir, "d.exe", "text"):     "cannot execute",
		writeFile(t, dir, "interleave.py", ""): "is the library",
		writeFile(t, dir, "a,b.py", ""):        "no comma",
		filepath.Join(dir, "missing.py"):       "missing.py does not exist",
		dir + "/.":                             "not a regular file",
	} {
		if _, err := Load([]string{path}, nil); !errors.As(err, new(exit.InputError)) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want bad input with %q", path, err, want)
		}
	}
}

func TestNames(t *testing.T) {
	taken := load(t, "").Name
	all := []string{"work/My_2PL.py", "./w.py", "W.java", "./w", "all.py", taken + ".py"}
	for i, want := range []string{"my-2pl", "w-py", "w-java", "w-exe", "my-all", "my-" + taken} {
		if got := nameAmong(all[i], all); got != want {
			t.Errorf("%s is called %s, want %s", all[i], got, want)
		}
	}
	first, second := writeFile(t, t.TempDir(), "p.py", ""), writeFile(t, t.TempDir(), "p.py", "")
	if files, err := distinctFiles([]string{first, first}); err != nil || len(files) != 1 {
		t.Errorf("the same file twice gives %q, %v", files, err)
	}
	if _, err := distinctFiles([]string{first, second}); err == nil {
		t.Error("two files have the same name")
	}
}

func TestHashCoversTheSources(t *testing.T) {
	path := writeWrappedChild(t, greeting+"; source rules.txt; ready", "access => EXIT")
	dir := filepath.Dir(path)
	writeFile(t, dir, "rules.txt", "one\r\n")
	if _, err := Load([]string{path}, nil); err != nil {
		t.Fatal(err)
	}
	s := scripted{programs[len(programs)-1], t}
	writeFile(t, dir, "rules.txt", "one\n")
	if sources, err := s.readCode(); err != nil || sources["rules.txt"] != "one\n" {
		t.Errorf("other line endings give %q, %v", sources, err)
	}
	writeFile(t, dir, "rules.txt", "two\n")
	bugOf(t, func() { s.play(1, "t1 read 1") })
	if bug := bugOf(t, func() { s.play(1, "t1 begin") }); !strings.Contains(bug.Text, "has changed since this command started") {
		t.Errorf("a new child after an edit gives %q", bug.Text)
	}
}

func TestInheritExecutesNothing(t *testing.T) {
	parent := load(t, "method scan")
	inherited := strings.Replace(protofile.Named(parent.Name).Inherited, `"Name":"`, `"Name":"copy-`, 1)
	if err := Inherit([]string{inherited}, nil, true); err != nil {
		t.Fatal(err)
	}
	s := scripted{programs[len(programs)-1], t}
	if s.child != nil || !protofile.Named(s.Name).Scans || s.Hash != parent.Hash {
		t.Errorf("got %+v, want the parent's declaration and no child", s.program)
	}
	if stands, _ := s.play(1, "t1 scan 1 3", "t1 commit"); stands != "t1 committed" {
		t.Errorf("got %q", stands)
	}
}

func TestStaleExecutable(t *testing.T) {
	dir := t.TempDir()
	program := writeFile(t, dir, "p.exe", "")
	files := []string{
		writeFile(t, dir, "p.cpp", "#include <map>\n#include \"a.hpp\""),
		writeFile(t, dir, "a.hpp", " # include <b.h>"), writeFile(t, dir, "b.h", `#include "a.hpp"`),
	}
	writeFile(t, dir, "map", "")
	if got := cppFiles(program); !slices.Equal(got, files) {
		t.Fatalf("the files are %q, want %q", got, files)
	}
	info, _ := os.Stat(program)
	for _, edited := range append(files, "") {
		for _, file := range files {
			at := info.ModTime().Add(-5 * time.Second)
			if file == edited {
				at = at.Add(10 * time.Second)
			}
			if err := os.Chtimes(file, at, at); err != nil {
				t.Fatal(err)
			}
		}
		if got := newerThan(program, files); got != edited {
			t.Errorf("got %q, want %q", got, edited)
		}
	}
}

func TestOnlyTextBelowTheDirectoryIsKept(t *testing.T) {
	outside := writeFile(t, t.TempDir(), "outside.txt", "1")
	path := writeChild(t, greeting+"; data plain.txt; data .hidden; data binary; data "+outside+"; ready", "access 1 => data plain.txt; granted", "access 2 => data late.txt; granted")
	dir := filepath.Dir(path)
	files := []string{outside, writeFile(t, dir, "plain.txt", "1"), writeFile(t, dir, ".hidden", "1"), writeFile(t, dir, "binary", "\x00")}
	if _, err := Load([]string{path}, nil); err != nil {
		t.Fatal(err)
	}
	s := scripted{programs[len(programs)-1], t}
	if kept := protofile.Named(s.Name).Sources; len(kept) != 1 || kept["plain.txt"] != "1" {
		t.Errorf("got %q, want only plain.txt", kept)
	}
	if s.play(1, "t1 read 1", "t2 read 1"); protofile.Unhashed(s.Name) != "late.txt" {
		t.Errorf("the unhashed file is %q", protofile.Unhashed(s.Name))
	}
	for _, file := range files {
		before := s.Hash
		s.Hash = ""
		writeFile(t, "", file, "2")
		if _, err := s.readCode(); err != nil || s.Hash == before {
			t.Errorf("an edit of %s keeps the hash (%v)", file, err)
		}
	}
}

func TestLibrariesListTheReasons(t *testing.T) {
	d, _ := parseDeclaration(nil)
	for _, l := range []*language{python, java, cpp} {
		_, list, _ := strings.Cut(libraryFile(l.libraryName), "The reasons")
		list, _, _ = strings.Cut(list, ".")
		for reason := range d.reasons {
			if !strings.Contains(list, " "+reason) {
				t.Errorf("%s does not list %s", l.libraryName, reason)
			}
		}
	}
}

func TestNearestReason(t *testing.T) {
	d, _ := parseDeclaration(nil)
	for guess, want := range map[string]string{
		"wound-wait": "wounded", "timeout": "lock-timeout", "ssi": "ssi-pivot", "WAIT_DIE": "wait-die", "nowait": "no-wait",
		"validation-failed": "validation", "ww-conflict": "write-conflict",
	} {
		if _, err := choose(d.reasons, guess); err == nil || !strings.Contains(err.Error(), `did you mean "`+want) {
			t.Errorf("%s: got %v, want %s", guess, err, want)
		}
	}
}

func TestPythonModulesFitInTheEnvironment(t *testing.T) {
	for _, name := range pythonModules {
		if n := len(libraryFile(name + ".py")); n > 32_000 {
			t.Errorf("%s has %d bytes, which is too many for a variable on Windows", name, n)
		}
	}
}
