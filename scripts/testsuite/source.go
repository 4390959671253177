package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

// A tier says which build tag a file needs.
type tier int

const (
	defaultTier tier = iota
	slowTier
	longTier
)

// A source is what the suites need to know about one package.
type source struct {
	dir        string
	tests      []test
	concurrent bool // whether its code, apart from the tests, matches concurrentCode
	// sampled has the names in the test files that use package suite, directly or through each other. Likewise,
	// readsReleases has those that use package released.
	sampled, readsReleases map[string]bool
}

type testFile struct {
	text []byte
	tier tier
}

// A test is a top-level test, example or fuzz target.
type test struct {
	name string
	text []byte
	file *testFile
}

const (
	suiteImport    = `"interleave/internal/testutil/suite"`
	releasedImport = `"interleave/internal/testutil/released"`
)

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)($|[^a-z])`)

func readSource(files fs.FS, dir string) (*source, error) {
	names, err := fs.Glob(files, path.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	s := &source{dir: dir, sampled: map[string]bool{}, readsReleases: map[string]bool{}}
	users := map[string][]string{}
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		if !strings.HasSuffix(name, "_test.go") {
			s.concurrent = s.concurrent || concurrentCode.Match(text)
			if importsSuite.Match(text) {
				return nil, fmt.Errorf("%s imports package suite: use it only in test files, or the tests that it shortens never run in full", name)
			}
		} else if err := s.addTests(name, text, users); err != nil {
			return nil, err
		}
	}
	markUsers(s.sampled, suiteImport, users)
	markUsers(s.readsReleases, releasedImport, users)
	if s.sampled["init"] {
		return nil, errors.New("an init function uses package suite: use it only where a test refers to it, or that test never runs in full")
	}
	return s, nil
}

var importsSuite = regexp.MustCompile(`(?m)^(import)?\s*(\w+ )?` + suiteImport + `$`)

// addTests adds the tests of a file, and enters each of its declarations in users, under the names that it uses.
func (s *source) addTests(name string, text []byte, users map[string][]string) error {
	positions := token.NewFileSet()
	syntax, err := parser.ParseFile(positions, name, text, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	file := &testFile{text, tierOf(text)}
	imports := map[string]string{importedName(syntax, suiteImport): suiteImport, importedName(syntax, releasedImport): releasedImport}
	addUses := func(user string, node ast.Node) {
		ast.Inspect(node, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok {
				used := cmp.Or(imports[id.Name], id.Name)
				users[used] = append(users[used], user)
			}
			return true
		})
	}
	for _, decl := range syntax.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			name := decl.Name.Name
			addUses(name, decl)
			if decl.Recv == nil && testName.MatchString(name) && name != "TestMain" {
				from, to := positions.Position(decl.Pos()).Offset, positions.Position(decl.End()).Offset
				s.tests = append(s.tests, test{name, text[from:to], file})
			}
		case *ast.GenDecl:
			for _, spec := range decl.Specs {
				if value, ok := spec.(*ast.ValueSpec); ok {
					for _, id := range value.Names {
						addUses(id.Name, value)
					}
				}
			}
		}
	}
	return nil
}

// markUsers marks everything that uses name. It compares names and ignores scopes, so it can mark too much, but never
// too little.
func markUsers(marked map[string]bool, name string, users map[string][]string) {
	for _, user := range users[name] {
		if !marked[user] {
			marked[user] = true
			markUsers(marked, user, users)
		}
	}
}

// importedName returns the name under which a file imports a quoted path, or "".
func importedName(file *ast.File, quoted string) string {
	for _, spec := range file.Imports {
		if spec.Path.Value != quoted {
			continue
		}
		if spec.Name != nil {
			return spec.Name.Name
		}
		return path.Base(strings.Trim(quoted, `"`))
	}
	return ""
}

// tierOf reads a file's build constraint. A file that either tag enables is slow.
func tierOf(text []byte) tier {
	for line := range bytes.Lines(text) {
		if bytes.HasPrefix(line, []byte("package ")) {
			break
		}
		expr, err := constraint.Parse(strings.TrimSpace(string(line)))
		switch {
		case err != nil:
		case enables(expr, "slow"):
			return slowTier
		case enables(expr, "long"):
			return longTier
		}
	}
	return defaultTier
}

// enables reports whether the constraint has the tag, other than negated.
func enables(expr constraint.Expr, tag string) bool {
	switch expr := expr.(type) {
	case *constraint.TagExpr:
		return expr.Tag == tag
	case *constraint.AndExpr:
		return enables(expr.X, tag) || enables(expr.Y, tag)
	case *constraint.OrExpr:
		return enables(expr.X, tag) || enables(expr.Y, tag)
	default:
		return false
	}
}
