package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheck(t *testing.T) {
	const source = `package sim
const Version, Share = "1", 0.25
type Options struct{ Seed int; base; hidden bool }
type base struct{ Promoted int }
type Host interface{ Now() int }
func Run[T any](T) {}
`
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/sim", "sim.go", source)
	if check(io.Discard, dir, released) == nil {
		t.Error("the check passed without snapshots")
	}
	if err := record(dir, released, "1"); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, new, except, want string }{
		{`"1", 0.25`, `"2", 0.25; func Added() {}`, "", ""},
		{"Run", "run", "", "./sim.Run: removed"},
		{"Run", "run", "# reason\n./sim.Run: removed\n", ""},
		{"", "", "./sim.Run: removed\n", "unused exception"},
		{"", "", "? ./sim.Run: removed\n", ""},
		{"Promoted", "Other", "", "Promoted: removed"},
		{"hidden bool", "hidden []bool", "", "old is comparable"},
		{"Now() int", "Now() int; Stop()", "", "Host.Stop: added"},
		{"package sim", "package main; func main() {}", "", "package example/sim: removed"},
	} {
		write(t, dir+"/sim", "sim.go", strings.Replace(source, c.old, c.new, 1))
		write(t, released, "1.except", c.except)
		err := check(io.Discard, dir, released)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q to %q: error %v, want %q", c.old, c.new, err, c.want)
		}
	}
}

func write(t *testing.T, dir, name, text string) {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// A type may move behind an alias, and its members are still compared.
func TestMovedTypes(t *testing.T) {
	const types = "type Kind int\ntype Entry struct{ Kind Kind }\nfunc (*Entry) Size() int { return 0 }\n"
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/nodes", "a.go", "package nodes\n"+types)
	write(t, dir+"/user", "a.go", `package user; import "example/nodes"; func Use(*nodes.Entry) {}`)
	for _, version := range []string{"1", "2"} {
		if err := record(dir, released, version); err != nil {
			t.Fatal(err)
		}
		write(t, dir+"/nodes", "a.go", `package nodes; import "example/internal/log"; type (Kind = log.Kind; Entry = log.Entry)`)
		write(t, dir+"/internal/log", "a.go", "package log\n"+types)
	}
	if err := check(io.Discard, dir, released); err != nil {
		t.Error(err)
	}
	write(t, dir+"/internal/log", "a.go", "package log\n"+strings.Replace(types, "Size", "size", 1))
	if err := check(io.Discard, dir, released); err == nil || strings.Count(err.Error(), "Size: removed") != 2 {
		t.Errorf("error %v, want a removed method in both releases", err)
	}
}

// A whole package may move and keep its name, while another moved package mentions its types.
func TestMovedPackages(t *testing.T) {
	const (
		text = "package text\ntype Line struct{ Number int }\n"
		run  = "package run\nimport %q\ntype Result struct{ Last text.Line }\n"
	)
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/text", "a.go", text)
	write(t, dir+"/run", "a.go", fmt.Sprintf(run, "example/text"))
	for _, version := range []string{"1", "2"} {
		if err := record(dir, released, version); err != nil {
			t.Fatal(err)
		}
		write(t, dir+"/text", "a.go", `package text; import "example/internal/text"; type Line = text.Line`)
		write(t, dir+"/run", "a.go", `package run; import "example/internal/run"; type Result = run.Result`)
		write(t, dir+"/internal/text", "a.go", text)
		write(t, dir+"/internal/run", "a.go", fmt.Sprintf(run, "example/internal/text"))
	}
	if err := check(io.Discard, dir, released); err != nil {
		t.Error(err)
	}
	write(t, dir+"/internal/text", "a.go", strings.Replace(text, "Number", "number", 1))
	if err := check(io.Discard, dir, released); err == nil || strings.Count(err.Error(), "Number: removed") != 2 {
		t.Errorf("error %v, want a removed field in both releases", err)
	}
}

// A type may also move to a new public package.
func TestTypesMovedToANewPackage(t *testing.T) {
	const types = "type Result struct{ Count int }\n"
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/reports", "a.go", "package reports\n"+types+"func Write(*Result) {}")
	for _, version := range []string{"1", "2"} {
		if err := record(dir, released, version); err != nil {
			t.Fatal(err)
		}
		write(t, dir+"/reports", "a.go", `package reports; import "example/result"; type Result = result.Result; func Write(*Result) {}`)
		write(t, dir+"/result", "a.go", "package result\n"+types)
	}
	if err := check(io.Discard, dir, released); err != nil {
		t.Error(err)
	}
	write(t, dir+"/result", "a.go", "package result\n"+strings.Replace(types, "Count", "count", 1))
	if err := check(io.Discard, dir, released); err == nil || strings.Count(err.Error(), "Count: removed") != 2 {
		t.Errorf("error %v, want a removed field in both releases", err)
	}
}

// An internal package may move although exported signatures mention it, but those may not change otherwise.
func TestMovedInternalPackage(t *testing.T) {
	const plan = "package fault\ntype Plan struct{ Steps int }\n"
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/internal/fault", "a.go", plan)
	write(t, dir+"/sim", "a.go", `package sim; import "example/internal/fault"; func Use(fault.Plan) {}`)
	if err := record(dir, released, "1"); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(dir + "/internal"); err != nil {
		t.Fatal(err)
	}
	write(t, dir+"/internal/engine/fault", "a.go", plan)
	write(t, dir+"/sim", "a.go", `package sim; import "example/internal/engine/fault"; func Use(fault.Plan) {}`)
	if err := check(io.Discard, dir, released); err != nil {
		t.Error(err)
	}
	write(t, dir+"/sim", "a.go", `package sim; import "example/internal/engine/fault"; func Use(*fault.Plan) {}`)
	if err := check(io.Discard, dir, released); err == nil {
		t.Error("a changed signature passed")
	}
}

func TestListAdded(t *testing.T) {
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/nodes", "a.go", "package nodes; type Entry struct{ Kind int }")
	if err := record(dir, released, "1"); err != nil {
		t.Fatal(err)
	}
	write(t, dir+"/nodes", "a.go", `package nodes; import "example/internal/log"; type Entry = log.Entry; func hidden() {}`)
	write(t, dir+"/internal/log", "a.go", `package log; func Open() {}
		type Entry struct{ Kind, Term, size int; *base }; type base struct{}; func (*base) Reset() {}`)
	write(t, dir+"/user", "a.go", "package user; type Host interface{ Now() int }")
	write(t, dir+"/usertest", "a_test.go", "package usertest")
	var got strings.Builder
	const want = "nodes.Entry.Reset\nnodes.Entry.Term\nuser\nuser.Host\nuser.Host.Now\n"
	if err := listAdded(&got, dir, released, "1"); err != nil || got.String() != want {
		t.Errorf("got %q, %v; want %q", got.String(), err, want)
	}
}

func TestMembersOfAReleasedInternalTypeAreNotAdded(t *testing.T) {
	dir, released := t.TempDir(), t.TempDir()
	write(t, dir, "go.mod", "module example\ngo 1.26\n")
	write(t, dir+"/internal/log", "a.go", "package log; type Entry struct{ Term int }")
	write(t, dir+"/nodes", "a.go", `package nodes; import "example/internal/log"; type Entry = log.Entry`)
	write(t, dir+"/sim", "a.go", `package sim; import "example/internal/log"; type Record = log.Entry; type Batch struct{ log.Entry; *Batch }`)
	must(t, record(dir, released, "1"))
	var got strings.Builder
	if err := listAdded(&got, dir, released, "1"); err != nil || got.Len() > 0 {
		t.Errorf("got %q, %v; want nothing", got.String(), err)
	}
}
