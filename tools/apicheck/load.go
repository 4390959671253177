package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/txtar"
)

// load reads types from the compiler's export data, which the tests need anyway.
func load(dir string, patterns ...string) ([]*packages.Package, error) {
	list, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedFiles | packages.NeedTypes | packages.NeedModule}, patterns...)
	if err != nil {
		return nil, err
	}
	for _, p := range list {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
	}
	return list, nil
}

func loadModule(dir string) (*apidiff.Module, error) {
	list, err := load(dir, "./...")
	if err != nil {
		return nil, err
	}
	m := &apidiff.Module{}
	for _, p := range list {
		if len(p.GoFiles) > 0 { // a package of tests alone cannot be imported
			m.Path, m.Packages = p.Module.Path, append(m.Packages, p.Types)
		}
	}
	return m, nil
}

// loadSnapshot type-checks a snapshot. Imports from other modules are resolved in dir.
func loadSnapshot(dir, modulePath string, data []byte) (*apidiff.Module, error) {
	im := &importer{token.NewFileSet(), map[string]*ast.File{}, map[string]*types.Package{}}
	var external []string
	for _, f := range txtar.Parse(data).Files {
		file, err := parser.ParseFile(im.fset, f.Name, f.Data, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		im.files[f.Name] = file
		for _, spec := range file.Imports {
			if path := strings.Trim(spec.Path.Value, `"`); !strings.HasPrefix(path+"/", modulePath+"/") {
				external = append(external, path)
			}
		}
	}
	if len(im.files) == 0 {
		return nil, fmt.Errorf("the snapshot has no packages")
	}
	if len(external) > 0 {
		list, err := load(dir, external...)
		if err != nil {
			return nil, err
		}
		for _, p := range list {
			im.checked[p.PkgPath] = p.Types
		}
	}
	m := &apidiff.Module{Path: modulePath}
	for path := range im.files { // order: apidiff matches packages by path
		p, err := im.Import(path)
		if err != nil {
			return nil, err
		}
		m.Packages = append(m.Packages, p)
	}
	return m, nil
}

// importer type-checks the packages of a snapshot on demand. Maps are by import path.
type importer struct {
	fset    *token.FileSet
	files   map[string]*ast.File
	checked map[string]*types.Package
}

// Import implements types.Importer.
func (im *importer) Import(path string) (*types.Package, error) {
	if p := im.checked[path]; p != nil {
		return p, nil
	}
	if im.files[path] == nil {
		return nil, fmt.Errorf("package %s is not in the snapshot", path)
	}
	config := types.Config{Importer: im, IgnoreFuncBodies: true}
	p, err := config.Check(path, im.fset, []*ast.File{im.files[path]}, nil)
	im.checked[path] = p
	return p, err
}
