package lint

import (
	"go/ast"
	"go/types"
	"slices"
)

// modeFlags are the fields and methods of txnproto.Protocol that select how transactions execute.
var modeFlags = []string{"Declares", "Sequenced", "Exposes"}

// readsModeFlags are the packages that may test them: their interpreter, and the protocols and
// test suites under txnproto.
var readsModeFlags = zone{"txnproto", "!" + engine, "txnproto/engine/execmode", "!" + fileProtocols, "!" + dataChecker}

// choosesMode are the files in which the clients and the nodes choose their implementations, once per run.
var choosesMode = []string{"nodes/mode.go", engine + "/client/execution.go", engine + "/client/routing.go"}

// checkModeChoice finds the tests of Protocol.Leaderless, and the uses of a particular execmode.Mode, in the other files of the
// clients and the nodes.
func checkModeChoice(m *Module) (out []Finding) {
	inspectZone(m, zone{"nodes", engine + "/client"}, func(p *Package, n ast.Node) bool {
		sel, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		constant, _ := p.Info.Uses[sel.Sel].(*types.Const)
		isMode := constant != nil && constant.Type().String() == m.Path+"/"+engine+"/execmode.Mode"
		if isMode || sel.Sel.Name == "Leaderless" && isProtocol(m, p.Info.TypeOf(sel.X)) {
			finding := m.at(sel.Pos(), "a test of "+types.ExprString(sel), "let the execution or the routing do what differs")
			if !slices.Contains(choosesMode, finding.File) {
				out = append(out, finding)
			}
		}
		return true
	})
	return out
}

func checkExecMode(m *Module) []Finding {
	var out []Finding
	for _, p := range m.Packages {
		if readsModeFlags.holds(p.Dir) {
			continue
		}
		for _, f := range p.Files {
			for node := range ast.Preorder(f.AST) {
				sel, ok := node.(*ast.SelectorExpr)
				if ok && slices.Contains(modeFlags, sel.Sel.Name) && isProtocol(m, p.Info.TypeOf(sel.X)) {
					out = append(out, m.at(sel.Pos(), "a test of Protocol."+sel.Sel.Name, "ask package execmode for the property that the code depends on"))
				}
			}
		}
	}
	return out
}

// isProtocol reports whether t is txnproto.Protocol or a pointer to it.
func isProtocol(m *Module, t types.Type) bool {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	return t != nil && t.String() == m.Path+"/txnproto.Protocol"
}
