package lint

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strconv"
	"strings"
)

// settingsFile is the file with the table of settings.
const settingsFile = "internal/base/settingtable/table.go"

// valueMark opens the comment that says why a setting must have this value, whatever its default is.
const valueMark = "// value:"

// describesSystems is the code that models or measures real systems. Their settings are facts about them, even if
// they equal the defaults.
var describesSystems = zone{"txnproto/internal/builtin/systems", "examples", "tools/measure"}

// checkDefaults finds a setting that is given a string literal equal to its default. That is usually a copy of the
// default, which would not follow a change of the table. Comparisons are not reported, since most test for one
// particular value.
func checkDefaults(m *Module) []Finding {
	defaults := settingDefaults(m)
	var out []Finding
	for _, p := range m.Packages {
		if describesSystems.holds(p.Dir) {
			continue
		}
		for _, f := range p.Files {
			explained, _ := markedLines(m, f, valueMark)
			for _, b := range bindings(f) {
				setting, line := settingOf(p, b.target), m.Fset.Position(b.value.Pos()).Line
				value := stringLiteral(b.value)
				if value != "" && value == defaults[foldName(setting)] && !explained[line] && !explained[line-1] {
					out = append(out, m.at(b.value.Pos(), "restates the default of "+setting,
						"use settingtable.Default, or write `"+valueMark+" reason` if it must be this value whatever the default is"))
				}
			}
		}
	}
	return out
}

// settingDefaults returns the defaults in the table, by foldName of their settings.
func settingDefaults(m *Module) map[string]string {
	defaults := map[string]string{}
	for _, p := range m.Packages {
		for _, f := range p.Files {
			if f.Name != settingsFile {
				continue
			}
			var setting string // a row begins with its name
			for _, b := range bindings(f) {
				switch types.ExprString(b.target) {
				case "Name":
					setting = stringLiteral(b.value)
				case "Default":
					if value := p.Info.Types[b.value].Value; value != nil {
						defaults[foldName(setting)] = constant.StringVal(value)
					}
				}
			}
		}
	}
	return defaults
}

// foldName makes the name of a setting and that of its field equal, as for leader-sync and LeaderSync.
func foldName(name string) string { return strings.ToLower(strings.ReplaceAll(name, "-", "")) }

// A binding gives a value to a target, which may stand for a setting.
type binding struct{ target, value ast.Expr }

// bindings returns the assignments, keyed elements, pairs and cmp.Or fallbacks of a file.
func bindings(f *File) (all []binding) {
	ast.Inspect(f.AST, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for i := range min(len(n.Lhs), len(n.Rhs)) {
				all = append(all, binding{n.Lhs[i], n.Rhs[i]})
			}
		case *ast.KeyValueExpr:
			all = append(all, binding{n.Key, n.Value})
		case *ast.CompositeLit:
			if len(n.Elts) == 2 {
				all = append(all, binding{n.Elts[0], n.Elts[1]})
			}
		case *ast.CallExpr:
			if types.ExprString(n.Fun) == "cmp.Or" && len(n.Args) > 1 {
				all = append(all, binding{n.Args[0], n.Args[len(n.Args)-1]})
			}
		}
		return true
	})
	return all
}

// settingOf returns the setting that e may stand for: x in "x", m["x"] or get("x"), or a field of spec.Run.
func settingOf(p *Package, e ast.Expr) string {
	switch e := e.(type) {
	case *ast.IndexExpr:
		return stringLiteral(e.Index)
	case *ast.CallExpr:
		if len(e.Args) == 1 {
			return stringLiteral(e.Args[0])
		}
	case *ast.SelectorExpr:
		if t := p.Info.TypeOf(e.X); t != nil && strings.TrimPrefix(short(t), "*") == "spec.Run" {
			return e.Sel.Name
		}
	}
	return stringLiteral(e)
}

// stringLiteral returns the value of e if it is a string literal, and otherwise "".
func stringLiteral(e ast.Expr) string {
	if literal, ok := e.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		value, _ := strconv.Unquote(literal.Value) // the parser has accepted it
		return value
	}
	return ""
}
