package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// source reads the Go source of the checkout for TestReference.
type source struct{ t *testing.T }

// declaration is a constant, a variable or a field.
type declaration struct {
	name  string
	owner string // the type of a constant, or the struct of a field
	value ast.Expr
	doc   string
	// comment is the comment at the end of the line. Without one, it is the doc comment, less a beginning such
	// as "Name is".
	comment string
}

var commentSubject = regexp.MustCompile(`^\w+ (is|are|has|limits the) `)

// sourceFiles returns the files of the checkout that match a pattern, except tests.
func sourceFiles(pattern string) []string {
	paths, _ := filepath.Glob(filepath.Join(checkout, pattern))
	return slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") })
}

// declarations returns those of the files that match a pattern, in the order of the source.
func (s source) declarations(pattern string) (all []declaration) {
	add := func(name *ast.Ident, owner string, value ast.Expr, doc, trailing *ast.CommentGroup) {
		comment, text := oneLine(trailing.Text()), oneLine(doc.Text())
		if comment == "" && strings.HasPrefix(text, name.Name+" ") {
			comment = commentSubject.ReplaceAllString(text, "")
		}
		all = append(all, declaration{name.Name, owner, value, text, comment})
	}
	for _, path := range sourceFiles(pattern) {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			s.t.Fatal(err)
		}
		var group *ast.GenDecl
		var typ string // of the current type declaration, or of the constants that continue an iota
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.GenDecl:
				group = n
			case *ast.TypeSpec:
				typ = n.Name.Name
			case *ast.Field:
				if n.Tag != nil {
					add(n.Names[0], typ, nil, n.Doc, n.Comment)
				}
			case *ast.ValueSpec:
				var value ast.Expr
				if n.Values != nil {
					value, typ = n.Values[0], ""
				}
				if name, ok := n.Type.(*ast.Ident); ok {
					typ = name.Name
				}
				doc := n.Doc
				if !group.Lparen.IsValid() {
					doc = group.Doc
				}
				add(n.Names[0], typ, value, doc, n.Comment)
			}
		}
	}
	return all
}

// ofType returns the constants or the fields of a type.
func (s source) ofType(pattern, typ string) []declaration {
	return slices.DeleteFunc(s.declarations(pattern), func(d declaration) bool { return d.owner != typ })
}

// named returns the declarations whose whole name matches a regular expression. There must be one.
func (s source) named(pattern, name string) []declaration {
	matches := regexp.MustCompile("^(" + name + ")$").MatchString
	found := slices.DeleteFunc(s.declarations(pattern), func(d declaration) bool { return !matches(d.name) })
	if len(found) == 0 {
		s.t.Fatalf("%s does not declare %s", pattern, name)
	}
	return found
}

// describe returns the comment of d as a sentence. It fails if there is none, or if it begins with the Go name.
func (s source) describe(d declaration) string {
	if d.comment == "" || strings.HasPrefix(d.comment, d.name+" ") {
		s.t.Errorf("%s %s needs a comment for the manual: at the end of its line, or one that begins with %q", d.owner, d.name, d.name+" is")
		return ""
	}
	return sentence(d.comment)
}

// values returns a row with the value and the description of each string constant.
func (s source) values(constants []declaration) (rows [][]string) {
	for _, d := range constants {
		rows = append(rows, []string{markdownCode(stringValue(d.value)), s.describe(d)})
	}
	return rows
}

// stringValue returns the value of a string literal, or of the first argument of a call. Otherwise it returns "".
func stringValue(e ast.Expr) (value string) {
	switch e := e.(type) {
	case *ast.BasicLit:
		value, _ = strconv.Unquote(e.Value)
	case *ast.CallExpr:
		value = stringValue(e.Args[0])
	}
	return value
}

// number evaluates the few forms that limits have. Package go/types could evaluate any expression, but compiling it
// takes longer than most packages' tests.
func (s source) number(e ast.Expr) int64 {
	switch e := e.(type) {
	case *ast.BasicLit:
		if x, err := strconv.ParseFloat(strings.ReplaceAll(e.Value, "_", ""), 64); err == nil {
			return int64(x)
		}
	case *ast.SelectorExpr:
		if unit, ok := map[string]time.Duration{"Second": time.Second, "Minute": time.Minute, "Hour": time.Hour}[e.Sel.Name]; ok {
			return int64(unit)
		}
	case *ast.BinaryExpr:
		if e.Op == token.SHL {
			return s.number(e.X) << s.number(e.Y)
		} else if e.Op == token.MUL {
			return s.number(e.X) * s.number(e.Y)
		}
	}
	s.t.Fatalf("cannot evaluate %#v", e)
	return 0
}

var registration = regexp.MustCompile(`(?:RegisterReason\(|[cC]ounter\(|Counter\{\s*Name: +|[dD]iagnostic\()"([a-z-]+)"`)

// registrars returns the directories of the packages that register each abort reason and counter.
func (s source) registrars() map[string][]string {
	dirs := map[string][]string{}
	for _, pattern := range []string{"nodes", "txnproto/*", "txnproto/*/*", "txnproto/*/*/*", "txnproto/internal/builtin/*/*"} {
		for _, path := range sourceFiles(pattern + "/*.go") {
			text, err := os.ReadFile(path)
			if err != nil {
				s.t.Fatal(err)
			}
			dir := filepath.Dir(path)
			if family := filepath.Dir(dir); slices.Contains([]string{"locking", "snapshot"}, filepath.Base(family)) {
				dir = family // Its subdirectories are parts, and not protocols of their own.
			} else if filepath.Base(family) == "engine" {
				continue // What the engine registers belongs to no family.
			}
			for _, m := range registration.FindAllStringSubmatch(string(text), -1) {
				dirs[m[1]] = slices.Compact(append(dirs[m[1]], filepath.Base(dir)))
			}
		}
	}
	return dirs
}
