package main

import (
	"fmt"
	"go/types"
	"io"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// listAdded prints the names that the module in dir exports and a release does not, one per line.
func listAdded(w io.Writer, dir, released, version string) error {
	h, err := readHistory(released)
	if err != nil {
		return err
	}
	snapshot, err := h.snapshot(version)
	if err != nil {
		return err
	}
	current, err := loadModule(dir)
	if err != nil {
		return err
	}
	old, err := loadSnapshot(dir, current.Path, snapshot)
	if err != nil {
		return fmt.Errorf("release %s: %w", version, err)
	}
	// A snapshot defines an internal type at its first alias, so what aliases or embeds the type no longer names a hidden one.
	known := exportedNames(old, func(types.Type) bool { return true })
	for _, name := range exportedNames(current, isHidden) {
		if _, found := slices.BinarySearch(known, name); !found {
			fmt.Fprintln(w, name)
		}
	}
	return nil
}

// exportedNames returns the importable packages of m, their names and the members of their types, sorted. An alias has
// members only if expands accepts its type.
func exportedNames(m *apidiff.Module, expands func(types.Type) bool) (names []string) {
	for _, p := range importable(m).Packages {
		path := strings.TrimPrefix(p.Path(), m.Path+"/")
		names = append(names, path)
		for _, name := range p.Scope().Names() {
			obj := p.Scope().Lookup(name)
			if !obj.Exported() {
				continue
			}
			names = append(names, path+"."+name)
			if t, ok := obj.(*types.TypeName); ok && (!t.IsAlias() || expands(t.Type())) {
				for _, member := range members(t.Type(), expands, map[*types.Named]bool{}) {
					names = append(names, path+"."+name+"."+member)
				}
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// members returns the exported fields and methods of t, with those promoted from the types that expands accepts. seen
// ends a cycle of embedded pointers.
func members(t types.Type, expands func(types.Type) bool, seen map[*types.Named]bool) (names []string) {
	add := func(obj types.Object) {
		if obj.Exported() {
			names = append(names, obj.Name())
		}
	}
	if named := namedType(t); named != nil {
		if seen[named] {
			return nil
		}
		seen[named] = true
		t = named
		for m := range named.Methods() {
			add(m)
		}
	}
	switch u := t.Underlying().(type) {
	case *types.Struct:
		for f := range u.Fields() {
			if add(f); f.Embedded() && expands(f.Type()) {
				names = append(names, members(f.Type(), expands, seen)...)
			}
		}
	case *types.Interface:
		for m := range u.ExplicitMethods() {
			add(m)
		}
		for embedded := range u.EmbeddedTypes() {
			if expands(embedded) {
				names = append(names, members(embedded, expands, seen)...)
			}
		}
	}
	return names
}

// isHidden reports whether t, or the type that it points to, is unexported or internal.
func isHidden(t types.Type) bool {
	named := namedType(t)
	return named != nil && named.Obj().Pkg() != nil && (!named.Obj().Exported() || isInternal(named.Obj().Pkg()))
}

func namedType(t types.Type) *types.Named {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		t = p.Elem()
	}
	named, _ := types.Unalias(t).(*types.Named)
	return named
}
