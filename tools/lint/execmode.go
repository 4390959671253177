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
