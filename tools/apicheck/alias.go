package main

import (
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// A type can move to an internal package, or to a new one, and stay available through an alias. apidiff
// reports that as a change and stops comparing the type's members. So such types are first moved back.

// moves maps moved types to the aliases that stand in their place.
type moves map[*types.TypeName]*types.TypeName

func isInternal(p *types.Package) bool { return isInternalPath(p.Path()) }

func isInternalPath(path string) bool { return strings.Contains(path+"/", "/internal/") }

// findMoves returns the exported aliases that keep accepts, given the package of the aliased type.
func findMoves(m *apidiff.Module, keep func(alias *types.TypeName, target *types.Package) bool) moves {
	found := moves{}
	for _, p := range importable(m).Packages {
		for _, name := range p.Scope().Names() {
			alias, ok := p.Scope().Lookup(name).(*types.TypeName)
			if !ok || !alias.IsAlias() || !alias.Exported() {
				continue
			}
			t, ok := types.Unalias(alias.Type()).(*types.Named)
			if ok && t.Obj().Pkg() != nil && t.Obj().Pkg() != p && t.TypeArgs().Len() == 0 && found[t.Obj()] == nil && keep(alias, t.Obj().Pkg()) {
				found[t.Obj()] = alias
			}
		}
	}
	return found
}

// hasPackage reports whether m has a package with the path of p.
func hasPackage(m *apidiff.Module, p *types.Package) bool {
	return slices.ContainsFunc(m.Packages, func(q *types.Package) bool { return q.Path() == p.Path() })
}

// defines reports whether m has a defined type with the package path and name of alias.
func defines(m *apidiff.Module, alias *types.TypeName) bool {
	for _, p := range m.Packages {
		if t, ok := p.Scope().Lookup(alias.Name()).(*types.TypeName); ok && p.Path() == alias.Pkg().Path() {
			return !t.IsAlias()
		}
	}
	return false
}

// undo returns m with the moved types defined where their aliases are.
func (mv moves) undo(dir string, m *apidiff.Module) (*apidiff.Module, error) {
	if len(mv) == 0 {
		return m, nil
	}
	return loadSnapshot(dir, m.Path, snapshotOf(m, mv))
}

// importName returns the name under which a snapshot imports pkg. A package that has moved as a whole has the same
// name as the package of its aliases, and a file may import both.
func (mv moves) importName(pkg *types.Package) string {
	for t, alias := range mv { // order: every match gives the same name
		if t.Pkg() == pkg && alias.Pkg().Name() == pkg.Name() {
			return "moved_" + pkg.Name()
		}
	}
	return pkg.Name()
}

var qualified = regexp.MustCompile(`\w+\.\w+`)

// rename replaces the moved types in a declaration by their aliases.
func (p printer) rename(text string) string {
	return qualified.ReplaceAllStringFunc(text, func(name string) string {
		for t, alias := range p.moves { // order: at most one matches
			// Two packages can have one name, but a file imports only one of them.
			_, imported := p.imports[t.Pkg().Path()]
			if imported && strings.HasSuffix(name, "."+t.Name()) && name == p.moves.importName(t.Pkg())+"."+t.Name() {
				return p.typ(alias.Type())
			}
		}
		return name
	})
}
