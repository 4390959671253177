package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"
)

// prune returns the snapshot without the declarations of internal packages that no importable package leads to. Another
// module cannot use those, and they are most of what changes between releases. A type that stays keeps all its methods.
func prune(snapshot []byte) ([]byte, error) {
	archive, fset := txtar.Parse(snapshot), token.NewFileSet()
	p := pruner{map[string]*ast.File{}, map[ast.Decl]bool{}}
	for _, f := range archive.Files {
		file, err := parser.ParseFile(fset, f.Name, f.Data, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		p.files[f.Name] = file
	}
	for _, f := range archive.Files {
		for _, decl := range p.files[f.Name].Decls {
			if !isInternalPath(f.Name) && specOf[*ast.ImportSpec](decl) == nil {
				p.keep(p.files[f.Name], decl)
			}
		}
	}
	pruned := &txtar.Archive{}
	for _, f := range archive.Files {
		file := p.files[f.Name]
		kept := slices.DeleteFunc(file.Decls, func(decl ast.Decl) bool { return !p.kept[decl] })
		if len(kept) == 0 && isInternalPath(f.Name) {
			continue
		}
		data := fmt.Appendf(nil, "package %s\n", file.Name.Name)
		for _, decl := range kept {
			data = fmt.Appendf(data, "%s\n", f.Data[decl.Pos()-file.FileStart:decl.End()-file.FileStart])
		}
		pruned.Files = append(pruned.Files, txtar.File{Name: f.Name, Data: data})
	}
	return txtar.Format(pruned), nil
}

type pruner struct {
	files map[string]*ast.File // by import path
	kept  map[ast.Decl]bool
}

// keep keeps a declaration of file, with the imports and types that it mentions. It may keep a type whose name is only
// that of a field, which is harmless.
func (p pruner) keep(file *ast.File, decl ast.Decl) {
	if p.kept[decl] {
		return
	}
	p.kept[decl] = true
	ast.Inspect(decl, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr: // Without function bodies, this is always a qualified name.
			if imported := p.keepImport(file, n.X.(*ast.Ident).Name); imported != nil {
				p.keepType(imported, n.Sel.Name)
			}
			return false
		case *ast.Ident:
			p.keepType(file, n.Name)
		}
		return true
	})
}

// keepImport keeps the import that file knows by that name. It returns the imported package if the snapshot has it.
func (p pruner) keepImport(file *ast.File, name string) *ast.File {
	for _, decl := range file.Decls {
		spec := specOf[*ast.ImportSpec](decl)
		if spec == nil {
			break
		}
		importPath := strings.Trim(spec.Path.Value, `"`)
		imported := p.files[importPath]
		switch {
		case imported == nil: // The name of another module's package is unknown, so each may be the one.
			p.kept[decl] = true
		case cmp.Or(spec.Name, imported.Name).Name == name:
			p.kept[decl] = true
			return imported
		}
	}
	return nil
}

func (p pruner) keepType(file *ast.File, name string) {
	for _, decl := range file.Decls {
		if typeOf(decl) == name {
			p.keep(file, decl)
		}
	}
}

// typeOf returns the name of the type that decl declares, or of which it declares a method. Otherwise it returns "".
func typeOf(decl ast.Decl) (name string) {
	if spec := specOf[*ast.TypeSpec](decl); spec != nil {
		return spec.Name.Name
	}
	if f, ok := decl.(*ast.FuncDecl); ok && f.Recv != nil {
		for n := range ast.Preorder(f.Recv) { // The type comes before its parameters, and receivers have no names.
			if id, ok := n.(*ast.Ident); ok {
				return id.Name
			}
		}
	}
	return ""
}

// specOf returns the specification of decl if it has the type S, and otherwise nil. A snapshot has no grouped declarations.
func specOf[S ast.Spec](decl ast.Decl) (spec S) {
	if general, ok := decl.(*ast.GenDecl); ok {
		spec, _ = general.Specs[0].(S)
	}
	return spec
}
