package lint

import (
	"go/ast"
	"go/constant"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
)

// ownPath matches a path in the module: alone, as an import path, as the prefix of a package's symbols, or excluded from a
// zone. Its group is the path.
var ownPath = regexp.MustCompile(`^[!/]?(?:interleave/)?(\w+(?:/\w+)+(?:\.go)?)[./]?$`)

// checkPaths finds the string constants that look like a path in the module, but with which no file's name begins. Code that
// classifies packages by their paths, as these rules and the attribution of a panic do, still compiles after a move.
func checkPaths(m *Module) (out []Finding) {
	for _, p := range m.Packages {
		for _, f := range p.Files {
			ast.Inspect(f.AST, func(n ast.Node) bool {
				e, ok := n.(ast.Expr)
				if !ok {
					return true
				}
				value := p.Info.Types[e].Value
				if value == nil || value.Kind() != constant.String {
					return true
				}
				if name := missingPath(m, constant.StringVal(value)); name != "" && isWritten(e) {
					out = append(out, m.at(e.Pos(), "the module has no "+name, "write the path that it has now"))
				}
				return false
			})
		}
	}
	return out
}

// isWritten reports whether a constant expression spells its value, unlike the name of a constant.
func isWritten(e ast.Expr) bool {
	sum, isBinary := e.(*ast.BinaryExpr)
	_, isLiteral := e.(*ast.BasicLit)
	return isLiteral || isBinary && sum.Op == token.ADD
}

// missingPath returns the path in text, if it is below a top-level folder and does not exist.
func missingPath(m *Module, text string) string {
	match := ownPath.FindStringSubmatch(text)
	if match == nil {
		return ""
	}
	name := match[1]
	if _, layer := layerOf(name); layer < 0 {
		return ""
	}
	pattern := filepath.Join(m.Root, filepath.FromSlash(name))
	if found, _ := filepath.Glob(pattern); found != nil {
		return ""
	}
	// A prefix of files, such as nodes/replication/raft.
	if found, _ := filepath.Glob(pattern + "*.go"); found != nil && !strings.HasSuffix(text, "/") {
		return ""
	}
	return name
}
