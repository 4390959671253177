package lint

import (
	"go/ast"
	"slices"
)

// A report must follow from its results alone. What it knows about a run therefore comes from the run's record, and
// neither from the protocols that the reading program happens to have, nor from the text of a command.
var (
	// protocolLookups are the functions of txnproto that consult the registry of protocols.
	protocolLookups = []string{"ProtocolNamed", "MustProtocol", "BuiltinProtocol", "Protocols", "AllProtocols"}
	// parsesCommands has the readers of earlier releases' data, and the package that edits commands for printing.
	parsesCommands = zone{"reports/result/migrate.go", "reports/analysis/sensreport/read.go", "reports/render/suggest"}
)

func checkRecord(m *Module) (out []Finding) {
	for _, p := range m.Packages {
		if !under(p.Dir, "reports") {
			continue
		}
		for _, f := range p.Files {
			for node := range ast.Preorder(f.AST) {
				id, _ := node.(*ast.Ident)
				switch dir := declaringDir(m, p.Info.Uses[id]); {
				case dir == "txnproto" && slices.Contains(protocolLookups, id.Name):
					out = append(out, m.at(id.Pos(), "a report looks up a protocol", "add what it needs to settings.Traits"))
				case dir == "internal/base/shell" && id.Name == "ParseCommand" && !parsesCommands.holds(f.Name):
					out = append(out, m.at(id.Pos(), "a report parses a command", "read Result.Settings"))
				}
			}
		}
	}
	return out
}
