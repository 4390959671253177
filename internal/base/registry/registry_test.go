package registry

import (
	"fmt"
	"slices"
	"testing"
)

func newRegistry(t *testing.T) *Registry[string] {
	t.Cleanup(func() { extensions = nil })
	return New[string](Protocol)
}

func TestExtensionWinsInAnyOrder(t *testing.T) {
	steps := []struct {
		name, pkg string
		builtin   bool
	}{{"aria", "ours", true}, {"aria", "theirs", false}, {"zeta", "theirs", false}, {"to", "ours", true}}
	for _, order := range [][]int{{0, 1, 2, 3}, {2, 1, 0, 3}, {0, 3, 2, 1}} {
		t.Run(fmt.Sprint(order), func(t *testing.T) {
			r := newRegistry(t)
			for _, i := range order {
				s := steps[i]
				r.add(entry[string]{s.name, s.pkg, s.pkg + " " + s.name}, s.builtin)
			}
			if got, want := r.All(), []string{"ours to", "theirs aria", "theirs zeta"}; !slices.Equal(got, want) {
				t.Errorf("All = %q, want %q", got, want)
			}
			found, _ := r.Find("aria")
			builtin, _ := r.Builtin("aria")
			if _, ok := r.Builtin("zeta"); ok || found != "theirs aria" || builtin != "ours aria" {
				t.Errorf("aria is %q, the built-in is %q, zeta is built in: %v", found, builtin, ok)
			}
			if got, want := Extensions(), []Extension{{Protocol, "aria", "theirs", true}, {Protocol, "zeta", "theirs", false}}; !slices.Equal(got, want) {
				t.Errorf("Extensions = %v, want %v", got, want)
			}
			if !Replaced(Protocol, "aria") || Replaced(Workload, "aria") || Replaced(Protocol, "zeta") || Replaced(Protocol, "to") {
				t.Error("want only the protocol aria replaced")
			}
		})
	}
}

func TestDuplicateNamesBothPackages(t *testing.T) {
	r := newRegistry(t)
	r.add(entry[string]{name: "aria", pkg: "ours"}, true)
	r.add(entry[string]{name: "aria", pkg: "example.org/first"}, false)
	defer func() {
		const want = `protocol "aria" is registered twice, by example.org/first and by interleave/internal/base/registry: rename one of them`
		if got := recover(); got != want {
			t.Errorf("panic: %v, want %s", got, want)
		}
	}()
	r.Add("aria", "") // from a test, so an extension
}

func TestPackageOf(t *testing.T) {
	for function, want := range map[string]string{
		"main.init.0":                             "main",
		"example.org/a/b.init.0.func1":            "example.org/a/b",
		"example.org/aria%2ev2.init":              "example.org/aria.v2",
		"example.org/a.(*T[example.org/b.U]).Add": "example.org/a",
	} {
		if got := packageOf(function); got != want {
			t.Errorf("packageOf(%s) = %s, want %s", function, got, want)
		}
	}
}
