package lint

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
)

// The analysis decides, and a renderer puts the decision into words. If either does the other's work, two outputs can
// disagree about the same run.
var (
	analysis  = zone{"reports/analysis", "sim/internal/diagnosis"}
	renderers = zone{"reports/render", "reports/internal"}
	// geometry has the renderers whose numbers are coordinates and colours.
	geometry = zone{
		"reports/internal/diagram", "reports/render/charts", "reports/render/draw", "reports/render/figures", "reports/render/schedulesvg",
		"reports/render/sequence", "reports/render/seriesstyle", "reports/render/svgtext",
	}
)

// checkRenderThresholds finds the order comparisons of a float with a constant. The constants 0 and 1 are allowed, because
// they test a sign, the direction of a ratio, or whether a share is the whole.
func checkRenderThresholds(m *Module) (out []Finding) {
	inspectZone(m, renderers, func(p *Package, n ast.Node) bool {
		e, ok := n.(*ast.BinaryExpr)
		ordered := ok && slices.Contains([]token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ}, e.Op)
		if ordered && (floatExpr(p, e.X) && isThreshold(p, e.Y) || floatExpr(p, e.Y) && isThreshold(p, e.X)) {
			out = append(out, m.at(e.Pos(), "a renderer tests "+types.ExprString(e), "decide it under reports/analysis"))
		}
		return !geometry.holds(p.Dir)
	})
	return out
}

func isThreshold(p *Package, e ast.Expr) bool {
	v := p.Info.Types[e].Value
	return v != nil && constant.Sign(v) != 0 && constant.Compare(v, token.NEQ, constant.MakeInt64(1))
}

// significanceTests are the functions and methods of package rank that decide whether two values differ.
var significanceTests = []string{"Beats", "Differs", "Negligible", "Versus"}

func checkRenderRanking(m *Module) (out []Finding) {
	inspectZone(m, renderers, func(p *Package, n ast.Node) bool {
		if name := functionOf(m.Path+"/reports/analysis/rank", p, n); slices.Contains(significanceTests, name) {
			out = append(out, m.at(n.Pos(), "a renderer uses rank's "+name, "read the outcome from a value of package rank"))
		}
		return true
	})
	return out
}

// findingTable is the only package that may set severityFields, which say how much a finding matters.
const findingTable = "reports/finding"

var severityFields = []string{"Severity", "Critical"}

func checkSeverities(m *Module) (out []Finding) {
	inspectZone(m, zone{"reports", "!" + findingTable, "sim", "experiments", "course", "cmd"}, func(p *Package, n ast.Node) bool {
		var targets []ast.Expr
		switch n := n.(type) {
		case *ast.AssignStmt:
			targets = n.Lhs
		case *ast.KeyValueExpr:
			targets = []ast.Expr{n.Key}
		}
		for _, target := range targets {
			id, _ := target.(*ast.Ident)
			if selector, ok := target.(*ast.SelectorExpr); ok {
				id = selector.Sel
			}
			field, ok := p.Info.Uses[id].(*types.Var)
			if ok && field.Pkg().Path() == m.Path+"/"+findingTable && slices.Contains(severityFields, id.Name) {
				out = append(out, m.at(id.Pos(), "sets the field "+id.Name+" of a finding", "decide it in its row of "+findingTable+"/table.go"))
			}
		}
		return true
	})
	return out
}

// flagValues are the functions of package units that round and spell the value of a setting.
var flagValues = []string{"Duration", "ThreeDigits"}

// checkAnalysisProse finds numbers that the analysis formats for a reader, except in errors. Package metric is exempt,
// because it defines the format of each metric.
func checkAnalysisProse(m *Module) (out []Finding) {
	errorType := types.Universe.Lookup("error").Type()
	inspectZone(m, analysis, func(p *Package, n ast.Node) bool {
		if name := functionOf(m.Path+"/internal/base/units", p, n); name != "" && !slices.Contains(flagValues, name) {
			out = append(out, m.at(n.Pos(), "the analysis uses units."+name, "return the number, and word it under reports/render"))
		}
		call, ok := n.(*ast.CallExpr)
		makesError := ok && p.Info.TypeOf(call) == errorType
		return !makesError && p.Dir != "reports/analysis/metric"
	})
	return out
}

// inspectZone applies ast.Inspect to each file of a zone.
func inspectZone(m *Module, z zone, visit func(*Package, ast.Node) bool) {
	for _, p := range m.Packages {
		if !z.holds(p.Dir) {
			continue
		}
		for _, f := range p.Files {
			ast.Inspect(f.AST, func(n ast.Node) bool { return visit(p, n) })
		}
	}
}

// functionOf returns the name of n if it refers to a function or a method of the package with the given path, or else "".
func functionOf(path string, p *Package, n ast.Node) string {
	id, _ := n.(*ast.Ident)
	if fn, ok := p.Info.Uses[id].(*types.Func); ok && fn.Pkg() != nil && fn.Pkg().Path() == path {
		return fn.Name()
	}
	return ""
}
