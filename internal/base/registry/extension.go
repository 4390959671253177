package registry

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strings"
)

// Module is the path of the module that has the built-in parts.
const Module = "interleave"

// fileLoader is the package that registers the protocols in files, which are extensions too.
const fileLoader = Module + "/txnproto/external"

// Extension describes a part that another module, or a test, has registered.
type Extension struct {
	Kind     Kind
	Name     string
	Package  string // import path of the package that registered it
	Replaces bool   // a built-in has the same name
}

// Title names the extension, as in "protocol 2pl".
func (e Extension) Title() string { return fmt.Sprint(e.Kind, " ", e.Name) }

// extensions has those of all registries, in order of kind and name.
var extensions []Extension

func record(e Extension) {
	i, found := slices.BinarySearchFunc(extensions, e, func(a, b Extension) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
	if found {
		extensions[i] = e
	} else {
		extensions = slices.Insert(extensions, i, e)
	}
}

// Extensions returns the program's extensions, in order of kind and name.
func Extensions() []Extension { return slices.Clone(extensions) }

// Extended returns the extension that a name selects, if it selects one.
func Extended(kind Kind, name string) (Extension, bool) {
	for _, e := range extensions {
		if e.Kind == kind && e.Name == name {
			return e, true
		}
	}
	return Extension{}, false
}

// Selected returns the extensions that a run uses. get returns the run's value of a setting.
func Selected(get func(setting string) string) []Extension {
	return slices.DeleteFunc(Extensions(), func(e Extension) bool { return get(string(e.Kind)) != e.Name })
}

// Replaced reports whether an extension has taken the name of a built-in.
func Replaced(kind Kind, name string) bool {
	e, _ := Extended(kind, name)
	return e.Replaces
}

// Is reports whether name selects the built-in part that is called builtin.
func Is(kind Kind, name, builtin string) bool { return name == builtin && !Replaced(kind, name) }

// ByBuiltin reports whether its caller is running on behalf of a built-in package.
func ByBuiltin() bool {
	_, builtin := registrant()
	return builtin
}

// registrant returns the package on whose behalf Add is running: the innermost caller that is a
// test or in another module, or else the built-in package being initialized. Reading the stack
// lets built-ins register through the same public functions as extensions.
func registrant() (pkg string, builtin bool) {
	var callers [32]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers[:])])
	for {
		frame, more := frames.Next()
		switch p := packageOf(frame.Function); {
		case p == "runtime":
		case isForeign(frame), p == fileLoader:
			return p, false
		default:
			pkg = p
		}
		if !more {
			return pkg, true
		}
	}
}

// isForeign reports whether a function is in a test or in another module.
func isForeign(f runtime.Frame) bool {
	p := packageOf(f.Function)
	return !strings.HasPrefix(p, Module+"/") || strings.HasSuffix(f.File, "_test.go") || strings.Contains(p, "/testdata/")
}

// InExtension reports whether a function belongs to a package that has registered an extension.
func InExtension(f runtime.Frame) bool {
	p := packageOf(f.Function)
	return isForeign(f) && slices.ContainsFunc(extensions, func(e Extension) bool { return e.Package == p })
}

// packageOf returns the import path in a function's symbol, such as example.org/a/b.init.0. Symbols
// escape the dots in the last element of the path.
func packageOf(function string) string {
	function, _, _ = strings.Cut(function, "[")
	last := strings.LastIndexByte(function, '/') + 1
	name, _, _ := strings.Cut(function[last:], ".")
	return function[:last] + strings.ReplaceAll(name, "%2e", ".")
}
